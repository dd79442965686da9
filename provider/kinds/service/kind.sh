. ../../systemd.sh

# `altered PATH`: succeeds if an Artifact installed the file and it has been changed or removed since. A file with the
# recorded stamp is not hashed. Fails if the artifact's record is lost, which the artifact's own resource shows.
altered() {
  installed=$(awk -v path="$1" '$1 == "F" && $6 == path { print $3, $5 }' /var/lib/croft/artifacts/* 2>/dev/null)
  case $installed in "" | *" $(stat -c "$STAMP" -- "$1" 2>/dev/null)") return 1 ;; esac
  sum=$(sha256sum -- "$1" 2>/dev/null)
  [ "${sum%% *}" != "${installed%% *}" ]
}

# What systemd and the disk say about $unit. A unit file that overrides the package's (`systemctl edit --full`, or a
# link to another file), also one that lasts until the next boot, is the fact "text". Each drop-in is a fact
# "drop_in:NAME", with its full path if it is outside our folder. All of them count, also those of an alias, such as
# chronyd.service: an undeclared one affects the service as much as ours do.
#
# $files and $programs ("KEY PATH" per line) are what the service is started with. The fact "sources" has lines "KEY
# TIME HASH", with the time of the last change (of the folder, if the file is gone); binaries are listed only if they
# were altered. The clock is read after the uptime, so a start may seem slightly late but never early: otherwise a
# change just before it would be missed.
read_service() {
  fact enablement "$(at_boot "$unit")"
  shown=$(systemctl show -p Names,LoadState,ActiveState,SubState,FreezerState,MainPID,ExecMainStartTimestampMonotonic -- "$unit")
  printf '%s\n' "$shown"
  main=${shown##*MainPID=} main=${main%%[!0-9]*}
  if stopped "$main"; then fact stopped yes; fi
  for text in "/usr/local/lib/systemd/system/$unit" "/run/systemd/system/$unit" "/etc/systemd/system/$unit"; do
    if [ -f "$text" ]; then contents 0644 "$text" | factf text; fi
  done
  case $shown in *Names=*) names=${shown#*Names=} names=${names%%[![:print:]]*} ;; *) names= ;; esac
  find_drop_ins ${names:-"$unit"}
  for file in $drop_ins; do contents 0644 "$file" | factf "drop_in:${file#"/etc/systemd/system/$unit.d/"}"; done
  record=/var/lib/croft/services/$unit.json
  if [ -f "$record" ]; then factf record <"$record"; fi
  changed() { if [ -e "$1" ]; then stat -c %.9Z -- "$1"; else stat -c %.9Z -- "${1%/*}"; fi; }
  if [ -n "$files$programs" ]; then
    read -r uptime idle </proc/uptime
    now=$(date +%s.%N)
    fact clock "$now $uptime"
    {
      printf '%s\n' "$files" | while read -r key path; do
        [ -z "$key" ] || echo "$key $(changed "$path") $(sha256sum <"$path")"
      done
      printf '%s\n' "$programs" | while read -r key path; do
        if [ -n "$key" ] && altered "$path"; then echo "$key $(changed "$path")"; fi
      done
    } | factf sources
  fi
}

# Brings $unit to its declared state. $text is base64, "-" for none; $drop_ins has "NAME BASE64" per line; $stale names
# drop-ins to remove; $action (restart, reload or keep) is for a unit that already runs.
#
# The record is removed first and written last, so an interrupted run leaves no record, which the next read shows.
apply_service() {
  set -eu
  file=/etc/systemd/system/$unit
  record=/var/lib/croft/services/$unit.json
  mkdir -p /var/lib/croft/services
  rm -f "$record"
  if [ "$enablement" != masked ]; then unmask "$unit"; fi
  rm -f "/run/systemd/system/$unit" "/usr/local/lib/systemd/system/$unit"
  if [ "$text" != - ]; then
    printf '%s' "$text" | base64 -d | put 0644 "$file"
  else
    # Also removes a folder or a dangling link, which have no text.
    aside "$file"
    rm -f "$file"
  fi
  printf '%s\n' "$stale" | while IFS= read -r name; do
    case $name in
      "") ;;
      /*) rm -f "$name" ;;
      *) rm -f "$file.d/$name" ;;
    esac
  done
  printf '%s\n' "$drop_ins" | while read -r name body; do
    if [ -n "$name" ]; then
      printf '%s' "$body" | base64 -d | put 0644 "$file.d/$name"
    fi
  done
  systemctl daemon-reload
  case $enablement in
    # By force, since an alias may still point to a unit file that somebody had put in place of the package's.
    enabled) systemctl --quiet --force enable -- "$unit" ;;
    disabled) systemctl --quiet disable -- "$unit" ;;
    masked) systemctl --quiet mask -- "$unit" ;;
  esac
  if [ "$active" = yes ]; then
    systemctl reset-failed -- "$unit" 2>/dev/null || true
    if ! systemctl --quiet is-active -- "$unit"; then action=start; fi
    case $action in
      start) start_and_verify start "$unit" ;;
      restart)
        wake_unit "$unit"
        start_and_verify restart "$unit" ;;
      reload) start_and_verify reload-or-restart "$unit" ;;
    esac
  else
    systemctl stop -- "$unit"
  fi
  printf '%s' "$written" | put 0644 "$record"
}

# Stops $unit and removes what was written for it; a package's unit stays, disabled.
remove_service() {
  set -eu
  file=/etc/systemd/system/$unit
  if [ "$(systemctl show -p LoadState --value -- "$unit")" != not-found ]; then
    systemctl stop -- "$unit"
    systemctl --quiet disable -- "$unit" 2>/dev/null || true
  fi
  if [ "$enablement" = masked ]; then systemctl --quiet unmask -- "$unit"; fi
  if [ "$own_text" = yes ]; then rm -f "$file"; fi
  printf '%s\n' "$drop_ins" | while IFS= read -r name; do
    if [ -n "$name" ]; then rm -f "$file.d/$name"; fi
  done
  rmdir "$file.d" 2>/dev/null || true
  rm -f "/var/lib/croft/services/$unit.json"
  systemctl daemon-reload
  systemctl reset-failed -- "$unit" 2>/dev/null || true
}
