# What hosts report about the data of applications.

. ../sizes/sizes.sh
. ../../../../provider/waiting.sh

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
