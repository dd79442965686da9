# The probe of `status`.

# Facts `replies`, with lines "ADDRESS MAC" for ARP requests for $addresses; `own`, the MACs of this host; and `neighbours`, as
# which it sees the others. Requests come from an ordinary address, since a device ignores those from its own.
report_arp() {
  command -v arping >/dev/null || return 0
  fact own "$(cat /sys/class/net/*/address)"
  ip -o -4 route show table main scope link to match "${addresses%% *}" |
    sed -n '/^default/d; s/.* dev \([^ ]*\) .* src \([^ ]*\).*/\1 \2/p' | head -n 1 | while read -r device source; do
    for address in $addresses; do
      timeout 3 arping -b -w 1 -I "$device" -s "$source" "$address" | sed -n "s/.* reply from .*\[\(.*\)\].*/$address \1/p" &
    done
    wait
  done | factf replies
  fact neighbours "$(ip -4 neigh show)"
}
