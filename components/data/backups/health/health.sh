# What hosts report about their backups.

. ../live/bucket.sh
. ../live/failures.sh
. ../../volumes/health/health.sh
. ../../../../provider/systemd.sh

# Facts `sizes:NAME`, `downtime:RELEASE` and `problem:RELEASE` are the notes of the backups. Before the first backup,
# `sizes` has those of $folders. The others are the notes of drills.
report_backups() {
  [ ! -f "$BACKUP_HOME/repository" ] || fact since "$(stat -c %Y "$BACKUP_HOME/repository")"
  [ ! -f "$BACKUP_HOME/repository-replaced" ] || fact replaced yes
  if [ -f "$BACKUP_HOME/done" ]; then fact newest "$(stat -c %Y "$BACKUP_HOME/done")"; else report_paths; fi
  report_failure
  if [ "$(systemctl is-active "$BACKUP_UNIT")" = activating ]; then fact running yes; fi
  for note in "$SIZES_FOLDER"/*; do [ ! -f "$note" ] || factf "sizes:${note##*/}" <"$note"; done
  for release in $releases; do
    [ ! -f "$PROBLEMS_FOLDER/$release" ] || factf "problem:$release" <"$PROBLEMS_FOLDER/$release"
    [ ! -f "$BACKUP_HOME/downtime/$release" ] || factf "downtime:$release" <"$BACKUP_HOME/downtime/$release"
    drill=$DRILLS_FOLDER/$release
    [ ! -f "$drill" ] || fact "drilled:$release" "$(stat -c %Y "$drill")"
    [ ! -f "$drill.failed" ] || factf "drill_failed:$release" <"$drill.failed"
    [ ! -f "$drill.copy" ] || fact "drill_copy:$release" yes
  done
}
