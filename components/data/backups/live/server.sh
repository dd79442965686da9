# What a host finds out about the repositories in its $folder without taking their locks.
# See "Data structures and file formats" in Borg's documentation.

. ../../../../provider/waiting.sh
. ./failures.sh

# Prints their names. The name of an unfinished download begins with "_".
repository_names() {
  for config in "$folder"/[a-z0-9]*/config; do
    [ ! -d "${config%/*}/data" ] || basename "${config%/*}"
  done
}

# Prints "HOST PID" for each holder of the lock of the repository $1 that does not run here, and that Borg would wait for.
absent_holders() {
  {
    ls "$1/lock.exclusive" | sed -n 's/\.\([0-9]*\)-[0-9a-f]*$/ \1/p'
    grep -oE '"[^"]+", [0-9]+' "$1/lock.roster" | tr -d '",'
  } 2>/dev/null | sort -u | while read -r holder pid; do
    ! grep -qs 'borg' "/proc/$pid/cmdline" || continue
    /usr/bin/python3 -Ic 'import sys, borg.platform as p; p.process_alive(sys.argv[1], int(sys.argv[2]), 0) and print(*sys.argv[1:])' "$holder" "$pid"
  done
}

# Prints the space that Borg leaves free beside the repository $1. Fails if that is none.
reserve_of() { sed -n 's/^additional_free_space = //p' "$1/config" | grep -vx 0; }

# Prints how many bytes of backups the disk of the repository $1 still takes, which may be negative. Beside the reserve, Borg's
# commit asks for room to compact one segment.
room_in() {
  free=$(df -B1 --output=avail "$1" | tail -n 1)
  reserve=$({ reserve_of "$1" || echo 0; } | numfmt --from=si)
  echo $((free - reserve - 520 * 1024 * 1024))
}

# Sets the reserve of $repository to $bytes.
set_reserve() {
  without_cache
  run_borg config --lock-wait 10 "$repository" additional_free_space "$bytes"
}

# Borg needs 520 MiB to delete and compact. A small disk gives a twentieth of its size.
ensure_reserve() {
  reserve_of "$repository" >/dev/null && return
  bytes=$(df -P -k "$repository" | awk 'NR == 2 { printf "%.0f", ($2 < 20 * 2 ^ 20 ? $2 / 20 : 2 ^ 20) * 1024 }')
  set_reserve
}

# Prints "TIME NAME" for each archive of the repository $1.
print_catalog() {
  use_borg
  without_cache
  TZ=UTC timeout $((seconds - 2)) borg list --lock-wait 0 --format '{start:%Y-%m-%dT%H:%M:%SZ} {archive}{NL}' "$1"
}

# Each commit writes a new index.
commit_of() { stat -c '%n %i %z' "$1/config" "$1"/index.* 2>&1 | sha256sum | cut -c1-16; }

# Fact `archives:$1`, or `unreadable:$1`, or neither if it takes too long. Borg reads a tree of symbolic links to the repository,
# and takes its lock there. So it works beside a backup, and on a full disk. The list is kept until the next commit.
report_catalog() {
  repository=$folder/$1 links=$work/.links-$1
  catalog=$CATALOGS_FOLDER/$1@$(commit_of "$repository")
  if [ ! -f "$catalog" ]; then
    mkdir "$links"
    cp -Rs "$repository/config" "$repository"/*.[0-9]* "$repository/data" "$links/"
    errors=$(print_catalog "$links" 2>&1 >"$links.list") || {
      # A writer may have removed a file meanwhile.
      [ $? = 124 ] || [ -d "$repository/lock.exclusive" ] || [ "${catalog##*@}" != "$(commit_of "$repository")" ] ||
        fact "unreadable:$1" "$(explain_borg "$errors")"
      return
    }
    install -d -m 0700 "$CATALOGS_FOLDER"
    rm -f "$CATALOGS_FOLDER/$1"@*
    mv "$links.list" "$catalog"
  fi
  factf "archives:$1" <"$catalog"
}

# Facts `names` and `holders:NAME`. With $is_reader, also the catalogs, and `full` with the bytes that a backup lacks.
report_repositories() {
  names=$(within 3 repository_names) || return 0
  fact names "$names"
  for name in $names; do
    absent_holders "$folder/$name" | factf "holders:$name"
    [ -n "$is_reader" ] || continue
    (facts=$work/.catalog-$name; report_catalog "$name") &
    room=$(room_in "$folder/$name")
    [ "$room" -gt 0 ] || fact full "${room#-}"
  done
  wait
  cat "$work"/.catalog-* >>"$facts" 2>/dev/null || :
}

# The catalog of $name in $repository, on a server that only Borg can ask. A backup must find the lock free during its stop.
report_remote_catalog() {
  [ -f "$BACKUP_HOME/repository" ] || return 0
  exec 9>"$RELEASES_LOCK"
  flock -sn 9 || return 0
  errors=$(print_catalog "$repository" 2>&1 >"$work/.catalog-$name")
  case $?:$errors in
    0:*) factf "archives:$name" <"$work/.catalog-$name" ;;
    124:* | *"(timeout)"*) ;;
    *) fact "unreadable:$name" "$(explain_borg "$errors")" ;;
  esac
}
