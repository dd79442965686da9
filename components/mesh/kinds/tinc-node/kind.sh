. ../../live/carrier.sh
. ../../live/tinc.sh

# A restart interrupts everything that the mesh carries, so it happens only for files that tinc reads once: its own
# configuration, key and host file. The interface of a running daemon is corrected in place.
apply_node() {
  begin_writing
  unit=tinc@$network.service
  restore_unit "$unit"
  drop_all
  put_all
  if ! printf '%s' "$private_key" | cmp -s - rsa_key.priv; then
    printf '%s' "$private_key" | put 0600 rsa_key.priv
    action=restart
  fi
  chown 0:0 rsa_key.priv
  chmod 0600 rsa_key.priv
  unmask tinc.service
  systemctl --quiet enable tinc.service "$unit"
  if [ "$action" = restart ] || ! systemctl --quiet is-active "$unit" || [ ! -e /run/croft/tinc/.started ]; then
    systemctl reset-failed "$unit" 2>/dev/null || true
    rm -f /run/croft/tinc/.started
    systemctl restart "$unit"
    for try in $(seq 50); do
      if [ -e /run/croft/tinc/.started ]; then break; fi
      sleep 0.1
    done
    if [ ! -e /run/croft/tinc/.started ]; then
      echo "$unit did not start; last log lines:" >&2
      journalctl -q -n 8 --no-pager -o cat -u "$unit" >&2 || true
      exit 1
    fi
  else
    reload
  fi
  set_interface
}

remove_node() {
  unit=tinc@$network.service
  unmask "$unit"
  if [ "$(systemctl show -p LoadState --value "$unit")" != not-found ]; then
    systemctl --quiet disable --now "$unit" || exit 1
  fi
  rm -rf "/etc/tinc/$network" /run/croft/tinc
}
