. ../../live/assembly.sh

apply_server() {
  begin_change
  locked
  printf '    server %s %s\n' "$server" "$target" | change "$parts/servers/$backend/$server" "$mode"
}

# Field 5 of "show stat" is the number of current sessions. @see HAProxy 2.6 Management Guide, section 9.1
remove_server() {
  begin_change
  sessions() { ask 'show stat' | awk -F, -v b="$backend" -v s="$server" '$1 == b && $2 == s { print $5 }'; }
  if systemctl is-active -q haproxy.service && [ -n "$(sessions)" ]; then
    ask "set server $backend/$server state drain" >/dev/null
    attempt=0
    while [ "$attempt" -lt 60 ] && [ "$(sessions)" != 0 ]; do
      if [ "$attempt" = 0 ]; then progress "waiting for its sessions to end"; fi
      attempt=$((attempt + 1))
      sleep 0.5
    done
  fi
  locked
  rm -f "$parts/servers/$backend/$server"
  rmdir "$parts/servers/$backend" 2>/dev/null || true
  activate changed
}
