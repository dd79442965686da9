# The backups of $releases. What is rendered before this sets the variables, and has the function `as_declared`.

. ../releases/live/hold.sh
. ./live/claims.sh
. ./live/in-container.sh
. ./live/sizes.sh
. ./local.sh
. ./safe-stop.sh
. ./upgrade.sh

# `back_up_releases [RELEASE | --resume | --resume-upgrade RELEASE]`
back_up_releases() {
  holder=backup notes=$BACKUP_HOME/held upgrade=${upgrade-}
  case ${1-} in
    "") every_release ;;
    --resume) take_turn; resume_noted drop_lease; remove_copies ;;
    --resume-upgrade) holder=upgrade release=$2; as_declared resume_release ;;
    *) release=$1; as_declared back_up_release ;;
  esac
}

# One that fails keeps nobody from the others. The last line is what a preview shows.
every_release() {
  if rm "$CLUSTER_ONLY" 2>/dev/null; then return; fi
  failures=
  for release in $releases; do
    said=$(sh "$0" "$release" 2>&1) || failures="$failures; release $release: $(printf '%s\n' "$said" | tail -n 1)"
    [ -z "$said" ] || printf '%s\n' "$said"
  done
  # With a bracket at its end, it would pass for a line of a stack trace.
  [ -z "$failures" ] || { failures=${failures#; }; give_up "error: ${failures%.}."; }
}

# `resume_noted [COMMAND]`, which then runs for each release.
resume_noted() (
  for note in "$notes"/*; do
    [ -f "$note" ] || continue
    release=${note##*/} namespace=$(cat "$note")
    resume_release
    "$@"
    rm "$note"
  done
)

# Sets `$pod` to the release's first one in which the container $1 is ready.
find_container() {
  for selector in $(workloads | cut -d ' ' -f 3 | sed 's/^,//; s/,$//'); do
    pod=$(bounded -n "$namespace" get pods -l "$selector" -o go-template="$(with_sidecars '
      {{- range $pod := .items}}{{if not .metadata.deletionTimestamp}}{{range .status.containerStatuses}}
        {{- if .ready}}{{.name}} {{$pod.metadata.name}}{{"\n"}}{{end}}
      {{- end}}{{end}}{{end}}')" | awk -v name="$1" '$1 == name { print $2; exit }')
    [ -z "$pod" ] || return 0
  done
  return 1
}

# `run_before CONTAINER COMMAND`: prints why, if it fails.
run_before() {
  await 180 "$1" find_container "$1" || { echo "no container of this name is ready"; return 1; }
  run_in_container "$@" && return
  printf '%s\n' "$said" | tail -n 2 | paste -s -d ' '
  return 1
}

# `copy_volumes ARCHIVE SECONDS`, which it waits for the repository at most. live/archive-comment.ts reads the comment.
copy_volumes() {
  comment=$(printf '%s\n' "$problem" "$versions" "cache-version $(cat "$CACHE_VERSION_NOTE" 2>/dev/null || echo 0)")
  borg create --lock-wait "$2" --comment "$comment" --compression auto,zstd "$repository::$1" $folders
}

api_ready() { bounded get --raw /readyz >/dev/null 2>&1; }

# Renews the release's Lease for as long as this process lives.
keep_lease() {
  renew_lease
  (
    trap 'kill $! || :; exit' TERM
    while { sleep "$RENEW_SECONDS" & wait $!; } && kill -0 $$; do renew_lease || :; done
  ) </dev/null >/dev/null 2>&1 9>&- &
  renewer=$! watcher=
  trap 'code=$?; kill $renewer $watcher 2>/dev/null || :; wait $renewer || :; drop_lease || :; remove_copies || :; exit $code' EXIT
}

# Copies what has changed lately while the release is stopped, as the archive "${draft}still".
copy_stopped() {
  mkdir -p "$notes"
  echo "$namespace" >"$notes/$release"
  sync "$notes/$release" "$notes"
  # It waits for its turn, and so starts the release however this process ends.
  systemctl restart --no-block "$RESUME_UNIT"
  # By itself, since the wait for a run is no downtime, and may outlast the watch of `stop_release`.
  hold_jobs >/dev/null
  stopped_at=$(date +%s)
  stop_release
  if [ -n "$killed" ] && ! is_allowed forced-stop; then
    problem="$killed did not stop within the stop timeout and was killed, so unsaved data are missing"
    advice="Raise \`stopTimeout\` of $killed (in a chart, terminationGracePeriodSeconds). $ALLOW_FORCED_STOP$release."
  fi
  await_unused
  fetch_volumes stopped
  # Borg skips a file whose ctime it knows, and a second write to a mapped page sets none. This does.
  find $folders -type f -newerct "@$recently" -exec touch -ac {} +
  copy_volumes "${draft}still" 30
  claims_unused || give_up "a pod has started while its volumes were copied: $user"
  [ -n "$upgrade" ] || resume_noted
  pause=$(($(date +%s) - stopped_at))
}

# `finish_archive DRAFT` gives it its name, and notes its sizes. The last backup of a volume that the release no longer has
# gets a name that is never pruned.
finish_archive() {
  previous=$(borg list --lock-wait 600 --short --glob-archives "$series*" "$repository")
  previous=$(printf '%s\n' "$previous" | grep -e 'Z$' -e "Z$UPGRADE_SUFFIX\$" | tail -n 1)
  now=$(measure "$1" "$namespace")
  before=
  if [ -s "$SIZES_FOLDER/$note" ]; then before=$(cat "$SIZES_FOLDER/$note")
  elif [ -n "$previous" ]; then before=$(measure "$previous" "$namespace")
  fi
  for part in $(printf '%s\n' "$before" | cut -d ' ' -f 1); do
    [ -n "$previous" ] && ! printf '%s\n' "$now" | grep -q "^$part " || continue
    borg rename --lock-wait 600 "$repository::$previous" "$previous@kept"
    echo "$previous is the last backup of $part, and is kept until you delete it."
    break
  done
  archive=$series$(date -u +%Y-%m-%dT%H:%M:%S.%3NZ)
  borg rename --lock-wait 600 "$repository::$1" "$archive"
  borg delete --lock-wait 600 --glob-archives "$draft*" "$repository"
  if is_allowed shrinking-backups; then before=; fi
  note_sizes "$note" "$before" "$now"
}

# `back_up_release [CONTAINER COMMAND]...`
back_up_release() {
  take_turn
  # A host that was off makes up for its night while it boots.
  await 300 "the cluster" api_ready
  resume_noted
  enter_volumes
  keep_lease
  start_readers
  fetch_volumes running
  folders=$(printf '%s/data\n' $claims)
  # Before a dump fills the empty volume.
  risk=$(why_not_to_stop)
  problem=${risk:+it was copied without being stopped, since a stop could erase data: $risk}
  advice="See \"A volume at the wrong path\" in docs/data-safety.md. $ALLOW_WRITES_OUTSIDE$release."
  [ -z "$upgrade" ] || [ -z "$risk" ] || give_up "a stop could erase data: $risk. $advice"
  versions=$(running_versions)
  # The files are worth having without a dump, too.
  failed='' dumps=$#
  while [ $# -gt 0 ]; do
    if [ -n "$upgrade" ]; then run_before_upgrade "$1" "$2"
    else why=$(run_before "$1" "$2") || failed="\`before\` has failed in $1: $why"
    fi
    shift 2
  done
  [ "$dumps" = 0 ] || fetch_volumes running

  # Borg forgets a file that twenty backups with the same cache have not seen.
  export BORG_FILES_CACHE_SUFFIX="$release"
  series=$RELEASE_SERIES$release@ note=$RELEASE_SERIES$release
  # Without a note, the status takes that cache for the sign of a backup. An empty note says that there is none yet.
  mkdir -p "$SIZES_FOLDER"
  ls "$HOME"/.cache/borg/*/"files.$release" >/dev/null 2>&1 || : >>"$SIZES_FOLDER/$note"
  # No restore takes one of this name.
  draft=${RELEASE_SERIES}_$release@
  borg delete --lock-wait 600 --glob-archives "$draft*" "$repository"
  # Most is copied while it runs. Exit code 1 is about files that change meanwhile.
  recently=$(($(date +%s) - 600))
  copy_volumes "${draft}running" 600 || [ $? = 1 ]
  if [ -n "$risk" ]; then
    finish_archive "${draft}running"
  else
    copy_stopped
    finish_archive "${draft}still"
  fi

  # Good backups do not make way for a doubtful one.
  mkdir -p "$PROBLEMS_FOLDER"
  rm -f "$PROBLEMS_FOLDER/$release"
  if [ -n "$problem" ]; then
    printf '%s\n' "$problem" "$advice" >"$PROBLEMS_FOLDER/$release"
    give_up "its backup is not clean: $problem. $advice"
  fi
  [ -z "$failed" ] || give_up "its volumes are backed up, but $failed"
  if [ -n "$upgrade" ]; then hand_over_to_upgrade; return; fi
  if has_shrunk "$note"; then
    echo "A volume of $release has less than half of its former size, so no older backup is removed."
  else
    # A backup by hand, made after the damage, must not replace last night's.
    borg prune --lock-wait 600 --glob-archives "$series*Z" --keep-within 2d \
      --keep-daily "$daily" --keep-weekly "$weekly" --keep-monthly "$monthly" "$repository"
  fi
  echo "$release is backed up; it was stopped for $pause s."
}
