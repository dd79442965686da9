if [ -f "$PASSPHRASE_FILE" ]; then
  sha256sum <"$PASSPHRASE_FILE" | cut -c1-64 | factf hash
  rights 0600 "$PASSPHRASE_FILE" | factf rights
fi
if [ -f "$HOME/repository" ]; then
  factf repository <"$HOME/repository"
  if [ -f "$HOME/done" ]; then fact newest "$(stat -c %Y "$HOME/done")"; fi
  if [ -f "$STATE_NOTE" ]; then factf state <"$STATE_NOTE"; fi
  fact since "$(stat -c %Y "$HOME/repository")"
  fact now "$(date +%s)"
  if systemctl -q is-failed "$BACKUP_UNIT"; then
    fact failed "$(last_words "$BACKUP_UNIT")"
    attempt=$(systemctl show -P InvocationID "$BACKUP_UNIT")
    if journalctl -q -o cat "_SYSTEMD_INVOCATION_ID=$attempt" | grep -q 'is newer than repository'; then fact older yes; fi
  fi
fi
