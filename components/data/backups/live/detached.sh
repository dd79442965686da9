# The backup of $release as a transient unit, which needs no workstation. Each run has a folder for its results. All runs of a
# release share one file of progress, so a run that waits for an earlier one shows how far that is.

start_backup() {
  set -eu
  mkdir -p "$RUNS_FOLDER"
  run=$(mktemp -d "$RUNS_FOLDER/$release.XXXXXX")
  cat >"$run/main" <<'END'
cd "${0%/*}" || exit
echo $$ >pid
sh "$1" "$2" 8>>"../$2" >out 2>err
echo $? >code
END
  : >>"$RUNS_FOLDER/$release"
  seen=$(wc -l <"$RUNS_FOLDER/$release")
  systemd-run --quiet --collect --unit "croft-backup-$release@${run##*.}" --property Type=exec --property After=network-online.target \
    /bin/sh "$run/main" "$RELEASES_PROGRAM" "$release"
}

has_ended() { [ -s "$run/code" ] || { [ -s "$run/pid" ] && ! kill -0 "$(cat "$run/pid")" 2>/dev/null; }; }

show_progress() {
  lines=$(wc -l <"$RUNS_FOLDER/$release")
  [ "$lines" = "$seen" ] || sed -n "$((seen + 1)),${lines}p" "$RUNS_FOLDER/$release" >&8
  seen=$lines
}

follow_backup() {
  [ -f "$RELEASES_PROGRAM" ] || { fact missing yes; return; }
  start_backup
  until has_ended; do
    sleep 0.3
    show_progress
  done
  show_progress
  cat "$run/out"
  cat "$run/err" >&2
  code=$(cat "$run/code" 2>/dev/null) || echo "the backup of $release was stopped; run this again to continue it" >&2
  rm -r "$run"
  exit "${code:-1}"
}
