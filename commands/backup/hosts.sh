. ../../components/data/backups/live/failures.sh

is_backing_up() { [ "$(systemctl show -P ActiveState "$BACKUP_UNIT")" = activating ]; }

# A start would only join a running backup, which may have copied its files hours ago.
back_up_host() {
  [ -f "/etc/systemd/system/$BACKUP_UNIT" ] || { fact failed "its backups are not set up yet; run \`npx croft up\` first"; return; }
  ! is_backing_up || progress "waiting for the backup that is running"
  while is_backing_up; do sleep 2; done
  systemctl start "$BACKUP_UNIT" 2>/dev/null &
  seconds=0
  while kill -0 $! 2>/dev/null; do
    sleep 1
    seconds=$((seconds + 1))
    [ $((seconds % 60)) != 0 ] || progress "still running after $seconds s"
  done
  wait $! && return
  fact failed "it was stopped"
  report_failure
}
