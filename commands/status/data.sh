# What hosts report about the data of applications, and about their backups.

. ../../components/backups/live/bucket.sh
. ../../components/releases/live/misplaced.sh
. ../../provider/systemd.sh
. ../../provider/waiting.sh

# Prints "BYTES<tab>FOLDER" for each folder on stdin whose size is known within two seconds. CephFS keeps the sums itself.
folder_sizes() {
  while IFS= read -r folder; do
    [ -n "$folder" ] || continue
    {
      bytes=$(timeout 2 stat -f -c %T "$folder" | grep -qE '^(ceph|fuse)' &&
        timeout 2 python3 -Sc 'import os, sys; print(int(os.getxattr(sys.argv[1], "ceph.dir.rbytes")))' "$folder") ||
        bytes=$(timeout 2 du -sxb "$folder" | cut -f 1)
      [ -z "$bytes" ] || printf '%s\t%s\n' "$bytes" "$folder"
    } </dev/null &
  done 2>/dev/null
}

# Fact `claims`: "NAMESPACE/NAME used" or "NAMESPACE/NAME released" for each folder in $directory. Fact `sizes`: of their data,
# except of those whose backups of $releases say it already.
report_claims() {
  within "$TIMEOUT" test -d "$directory" || return 0
  claims=$(for data in "$directory"/*/*/data; do
    claim=${data%/data}
    [ -d "$data" ] || continue
    if [ -e "$claim/released" ]; then echo "${claim#"$directory"/} released"; else echo "${claim#"$directory"/} used"; fi
  done)
  known=$(for release in $releases; do cat "$SIZES_FOLDER/$RELEASE_SERIES$release"; done 2>/dev/null | awk '{ print $1 " used" }')
  fact claims "$claims"
  printf '%s\n' "$claims" | grep -vxF -e "$known" | while read -r claim _; do echo "$directory/$claim/data"; done |
    folder_sizes | factf sizes
}

report_paths() { printf '%s\n' "$folders" | folder_sizes | factf sizes; }

report_misplaced() { find_misplaced 2>/dev/null | factf misplaced; }

# Facts `sizes:NAME` and `problem:RELEASE` are the notes of the backups. A release of $releases whose backups are older than such
# notes has the fact `cached:RELEASE`. Before the first backup, `sizes` has those of $folders. The others are the notes of drills.
report_backups() {
  [ ! -f "$BACKUP_HOME/repository" ] || fact since "$(stat -c %Y "$BACKUP_HOME/repository")"
  if [ -f "$BACKUP_HOME/done" ]; then fact newest "$(stat -c %Y "$BACKUP_HOME/done")"; else report_paths; fi
  if systemctl -q is-failed "$BACKUP_UNIT"; then fact failed "$(last_log_lines "$BACKUP_UNIT")"; fi
  if [ "$(systemctl is-active "$BACKUP_UNIT")" = activating ]; then fact running yes; fi
  for note in "$SIZES_FOLDER"/*; do [ ! -f "$note" ] || factf "sizes:${note##*/}" <"$note"; done
  for release in $releases; do
    [ ! -f "$PROBLEMS_FOLDER/$release" ] || factf "problem:$release" <"$PROBLEMS_FOLDER/$release"
    drill=$DRILLS_FOLDER/$release
    [ ! -f "$drill" ] || fact "drilled:$release" "$(stat -c %Y "$drill")"
    [ ! -f "$drill.failed" ] || factf "drill_failed:$release" <"$drill.failed"
    [ ! -f "$drill.copy" ] || fact "drill_copy:$release" yes
    for cache in "$BACKUP_HOME"/.cache/borg/*/"files.$release"; do [ ! -f "$cache" ] || fact "cached:$release" yes; done
  done
}
