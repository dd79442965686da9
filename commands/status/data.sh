# What hosts report about the data of applications, and about their backups.

. ../../components/data/backups/live/bucket.sh
. ../../components/data/backups/live/failures.sh
. ../../components/data/volumes/sizes/sizes.sh
. ../../provider/waiting.sh

# Fact `claims`: "NAMESPACE/NAME used" or "NAMESPACE/NAME released" for each folder in $directory. Fact `leftovers`: what restores
# and moves have left there. Fact `sizes`: of both.
report_claims() {
  within "$TIMEOUT" test -d "$directory" || return
  claims=$(for data in "$directory"/*/*/data; do
    claim=${data%/data}
    [ -d "$data" ] || continue
    if [ -e "$claim/released" ]; then echo "${claim#"$directory"/} released"; else echo "${claim#"$directory"/} used"; fi
  done)
  leftovers=$(
    leftovers_in "$directory"/*/* "$directory"/*/*/data/.croft-restore
    [ ! -f "$directory/${DISKS_FILE##*/}" ] || while read -r disk; do leftovers_in "$disk/$DISK_DIRECTORY"/*/*; done <"$DISKS_FILE"
  )
  fact claims "$claims"
  fact leftovers "$leftovers"
  printf '%s\n' "$directory"/*/*/data "$leftovers" | folder_sizes | factf sizes
}

report_leftovers() {
  leftovers=$(within "$TIMEOUT" leftovers_of_paths) || return 0
  fact leftovers "$leftovers"
  printf '%s\n' "$leftovers" | folder_sizes | factf sizes
}

report_claim_sizes() { claim_sizes | factf declared; }

report_paths() { printf '%s\n' "$folders" | folder_sizes | factf sizes; }

report_unwritable() { printf '%s' "$folders" | timeout 8 xargs -d '\n' python3 -ISc "$UNWRITABLE" | factf unwritable; }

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
