# Restores the folder $data from $archive. It is unpacked into $parent/restoring, where the file `archive` marks it as complete.

. ../backups/live/borg.sh
. ../volumes/live/folders.sh

give_up() { echo "$1" >&2; exit 1; }

# `run_restore NOTES_FOLDER`
run_restore() {
  command -v python3 >/dev/null || give_up "Python is missing; run \`apt install python3\` there, and run this again"
  without_cache
  cd "$work/.python" || exit
  exec python3 -BEsu -X utf8 -m croft_lifecycle.restore "$step" "$1" "$request"
}

# Prints the number of the files that have changed since $since, and their bytes.
measure_newer() {
  find "$data/" -name .croft-restore -prune -o -type f -newermt "@$since" -printf '%s\n' 2>/dev/null |
    awk '{ sum += $1 } END { printf "%d %.0f\n", NR, sum }'
}

require_claim() {
  [ -d "$parent" ] && [ ! -e "$parent/released" ] ||
    give_up "the claim ${parent##*/} has no folder in ${parent%/*}: that is not mounted, or the claim is of another class"
}

# Creates the folder of a local volume, or of a claim that the cluster does not have yet.
make_claim() {
  set -eu
  [ -z "$mount_point" ] || mountpoint -q "$mount_point/." || give_up "$mount_point is not mounted"
  make_folder "$parent"
  rm -f "$parent/released"
}

# Prints something if $data is a symbolic link of the owner's, or is or contains a mount point.
print_attached() {
  [ -z "$(linked_disk "$data")" ] || return 0
  [ ! -L "$data" ] || echo link
  findmnt --list --noheadings --output TARGET | folder=$(readlink -m "$data")/ awk 'index($0 "/", ENVIRON["folder"]) == 1'
}

require_path() {
  [ -d "$data" ] || give_up "there is no folder $(readlink -m "$data"); mount its disk or create it, and run this again"
}

# For a volume of another host, the backup is unpacked in a $parent of its own first.
begin_sending() { make_folder "$parent"; }

remove_unpacked() { rm -rf --one-file-system "${parent:?}"; }

# Prints where the previous data is kept. After an interruption, a claim that was already swapped is unpacked and swapped
# again: the release may have run on it since.
exchange_claim() {
  set -eu
  [ -d "$parent/restoring/data" ] && grep -qsxF "$archive" "$parent/restoring/archive" ||
    give_up "the unpacked backup of ${parent##*/} is gone; run this again"
  former=$parent/before-restore-$(date +%Y-%m-%dT%H.%M.%S)
  remove_disk_link "$data"
  if [ -e "$data" ]; then
    mv -T --backup=numbered "$data" "$former"
    echo "$former"
  fi
  mv -T "$parent/restoring/data" "$data"
  rm -r "$parent/restoring"
  sync -f "$parent"
}

# For the next `pulumi up`, which cannot tell the data of a new claim from a stale copy.
mark_restored() { : >"${data%/*}/restored" && sync -f "${data%/*}"; }
