# Notes on the sizes of backups, from which `croft status` learns that one has shrunk. A note is a file in $SIZES_FOLDER, named
# "host" or like a release's series. It has a line "PART BYTES EXPECTED" for the host, or for each claim. EXPECTED is larger than
# BYTES from the backup that has shrunk to less than half, until it grows back or somebody accepts its size.

. ./borg.sh

# `measure ARCHIVE` prints "host BYTES BYTES", for all files but Croft's own.
measure() {
  { borg list --lock-wait 600 --exclude "${BACKUP_HOME#/}" --format '{size}{NL}' "$repository::$1" && echo complete; } |
    awk '{ sum += $1; last = $0 } END { if (last != "complete") exit 1; printf "host %.0f %.0f\n", sum, sum }'
}

# `note_sizes NAME BEFORE NOW`, both in the format of a note. Less than a MiB is too little to tell anything.
note_sizes() {
  mkdir -p "$SIZES_FOLDER"
  printf '%s\n--\n%s\n' "$2" "$3" | awk '
    $0 == "--" { now = 1; next }
    !now { expected[$1] = $3; next }
    NF { print $1, $2, (expected[$1] >= 1048576 && 2 * $2 < expected[$1] + 0 ? expected[$1] : $2) }' >"$SIZES_FOLDER/.$1"
  mv "$SIZES_FOLDER/.$1" "$SIZES_FOLDER/$1"
}

has_shrunk() { awk '$3 > $2 { shrunk = 1 } END { exit !shrunk }' "$SIZES_FOLDER/$1"; }

# After the host's own backup. The names of all other archives have an "@".
note_host_size() {
  set -e
  use_borg
  repository=$(cat "$BACKUP_HOME/repository")
  newest=$(borg list --lock-wait 600 --short "$repository" | grep -v -e @ -e '\.checkpoint' | tail -n 1)
  now=$(measure "$newest")
  note_sizes host "$(cat "$SIZES_FOLDER/host" 2>/dev/null || :)" "$now"
}

# Makes the present sizes the expected ones, and prints the names of the notes that this changes.
accept_sizes() {
  set -e
  for note in "$SIZES_FOLDER"/*; do
    name=${note##*/}
    if [ -f "$note" ] && has_shrunk "$name"; then
      note_sizes "$name" "" "$(cat "$note")"
      echo "$name"
    fi
  done
}
