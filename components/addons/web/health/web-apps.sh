# Requests web apps from a host that their clients connect to.

. ../../../releases/readiness/web-apps.sh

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
    fact "$1" "$(request "$1" --connect-to "$route")" &
  done
}
