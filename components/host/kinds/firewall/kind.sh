. ../../../../provider/systemd.sh

# The live rules, and the declared ones ($declared) as the same nft prints them from a network namespace of their own:
# its output varies between versions, and differs from what a person would write.
read_firewall() {
  find_drop_ins $FIREWALL_UNIT
  fact drop_ins "$drop_ins"
  [ ! -f $FIREWALL_FILE ] || contents 0600 $FIREWALL_FILE | factf file
  [ ! -f /etc/systemd/system/$FIREWALL_UNIT ] || contents 0644 /etc/systemd/system/$FIREWALL_UNIT | factf unit
  fact enabled "$(systemctl is-enabled $FIREWALL_UNIT 2>/dev/null)"
  if command -v nft >/dev/null; then
    if live=$(nft list table $FIREWALL_TABLE 2>/dev/null); then fact live "$live"; fi
    fact meant "$(printf '%s' "$declared" | unshare -n sh -c "nft -f - && nft list table $FIREWALL_TABLE" 2>/dev/null)"
  fi
}

# New rules arrive on stdin. nft checks them before anything is changed.
apply_firewall() {
  set -eu
  rules=$(cat; printf .)
  rules=${rules%.}
  printf '%s' "$rules" | nft -c -f -
  printf '%s' "$rules" | put 0600 $FIREWALL_FILE
  printf '%s' "$unit_text" | put 0644 /etc/systemd/system/$FIREWALL_UNIT
  remove_drop_ins $FIREWALL_UNIT
  systemctl daemon-reload
  systemctl --quiet enable $FIREWALL_UNIT
  systemctl reload-or-restart $FIREWALL_UNIT
}

remove_firewall() {
  if [ -e /etc/systemd/system/$FIREWALL_UNIT ]; then systemctl --quiet disable --now $FIREWALL_UNIT || exit 1; fi
  rm -f /etc/systemd/system/$FIREWALL_UNIT $FIREWALL_FILE
  systemctl daemon-reload
  if command -v nft >/dev/null && nft list table $FIREWALL_TABLE >/dev/null 2>&1; then nft delete table $FIREWALL_TABLE; fi
}
