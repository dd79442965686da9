# Each function reports the last $limit lines or more of a period, in whole seconds of this host's clock. The period begins at
# $from, or else $since seconds ago, and ends $lag seconds ago. Its end is where the next one begins.
period() {
  now=$(date +%s)
  from=${from:-$((now - since))} until=$((now + 1 - lag))
  [ "$until" -ge "$from" ] || until=$from
  fact until "$until"
}

collected_logs() {
  period
  lines=$(printf '%s' "$query" | curl -sS --fail-with-body --noproxy '*' --max-time 60 "$url/select/logsql/query" \
    --data-urlencode query@- -d "start=$from" -d "end=$until" -d "limit=$limit") || { echo "$lines" >&2; return 1; }
  fact lines "$lines"
}

journal_logs() {
  period
  journalctl --quiet --all --reverse --output=json --output-fields=MESSAGE,SYSLOG_IDENTIFIER \
    --since="@$from" --until="@$until" | head -n "$limit" | factf lines
}

# Each line has the file's path in front. containerd writes local times.
pod_logs() {
  period
  cd "$folder" 2>/dev/null || return 0
  first=$(date -d "@$from" +%FT%T) last=$(date -d "@$until" +%FT%T)
  find . -path "./${namespace}_*/${container:-*}/*" -type f -name '*.log*' ! -name '*.tmp' -newermt "@$((from - 1))" | while read -r file; do
    zcat -f "$file" | awk -v file="$file" -v first="$first" -v last="$last" \
      '{ time = substr($1, 1, 19) } time >= first && time < last { print file, $0 }' | tail -n "$limit"
  done | factf lines
}
