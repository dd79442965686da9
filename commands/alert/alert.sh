# Sends $alerts through a second Alertmanager with the installed configuration, and reports its log as soon as that has a result
# for each of $receivers. The running one would add a message when the alert ends, and repeat a failed one for a minute.
send_test() {
  sum=$(sha256sum <"$configuration")
  [ "${sum%% *}" = "$want" ] || { fact outdated yes; return 0; }
  ask() { curl -sf --noproxy '*' --max-time 5 "$@"; }
  if ask -o /dev/null "$running/-/ready"; then fact running yes; fi
  folder=$(mktemp -d)
  chown prometheus "$folder"
  timeout 60 setpriv --reuid prometheus --regid prometheus --init-groups prometheus-alertmanager \
    --config.file="$configuration" --storage.path="$folder" --web.listen-address="127.0.0.1:$port" \
    --cluster.listen-address= --log.level=debug --log.format=json >"$folder/log" 2>&1 </dev/null &
  pid=$!
  printf '%s' "$alerts" >"$folder/alerts"
  ask --retry 10 --retry-delay 1 --retry-connrefused -H 'Content-Type: application/json' \
    -d "@$folder/alerts" "http://127.0.0.1:$port/api/v2/alerts"
  left=30
  for name in $receivers; do
    while [ "$left" -gt 0 ] && ! grep '"msg":"Notify' "$folder/log" | grep -Eq "\"(receiver\":\"$name\"|err\":\"$name/)"; do
      sleep 1
      left=$((left - 1))
    done
  done
  factf log <"$folder/log"
  fact answers "$(ask "$proxy")"
  kill "$pid" 2>/dev/null
  wait "$pid"
  rm -rf "$folder"
}
