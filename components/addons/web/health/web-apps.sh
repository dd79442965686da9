# Requests web apps from a host that their clients connect to.

# A fact for each of `$urls` that got its turn. They are requested in batches, so that a small site does not have to wake all
# its applications at once. A batch begins when the one before it has ended, or after a second, since some requests hang.
# Each `cat` reads until all requests that hold its pipe have ended.
report_web_apps() {
  read -r now _ </proc/uptime
  deadline=$((${now%.*} + seconds))
  set -f
  set -- $urls
  while [ "$#" -gt 0 ]; do
    read -r now _ </proc/uptime
    remaining=$((deadline - ${now%.*}))
    [ "$remaining" -gt 0 ] || break
    size=$(($# < 8 ? $# : 8))
    request_first "$size" "$@" | timeout 1 cat
    shift "$size"
  done 3>&1 | cat
}

request_first() {
  count=$1
  while [ "$count" -gt 0 ]; do
    count=$((count - 1))
    shift
    fact "$1" "$(request "$1")" &
  done
}

# `$route` is for curl's --connect-to. The request is a GET, since applications answer HEAD without their database, or not at
# all. /dev/full ends it at the first byte of the body. Only these lines leave the host: others have cookies.
request() {
  {
    curl -q -skvN --globoff --noproxy '*' --max-time "$remaining" --connect-to "$route" -o /dev/full \
      -w '\n* code: %{http_code}\n* bytes sent: %{size_request}\n* sent at: %{time_pretransfer}\n* ended at: %{time_total}\n' "$1"
    echo "* exit: $?"
  } 2>&1 | sed -nE 's/^\* +((code|bytes sent|sent at|ended at|exit|subject|start date|expire date): )/\1/p'
}
