umask 077
base=/run/croft dir=/run/croft/$2 unit=croft-$2
now() { read -r up _ </proc/uptime; echo "${up%%.*}"; }
heard() { now >"$dir/seen"; rm -f "$dir/left"; }
read -r s d || exit 1
mkdir -p "$base"
for other in "$base"/*; do
  name=${other##*/}
  [ "${name%-*}" != "${2%-*}" ] && read -r seen <"$other/seen" || continue
  silent=$(($(now) - seen))
  if [ -e "$other/ended" ]; then
    if [ "$silent" -gt $RECORD_SECONDS ]; then rm -rf "$other"; fi
  elif [ -e "$other/left" ] || [ "$silent" -gt $GONE_SECONDS ]; then
    echo superseded >"$other/why"
    systemctl stop "croft-$name"
  fi
done 2>/dev/null
new=$(mktemp -d "$base/.new.XXXXXX") || exit 1
head -c "$s" >"$new/script" && head -c "$d" >"$new/data" || { rm -rf "$new"; exit 1; }
if [ "$(stat -c %s "$new/script") $(stat -c %s "$new/data")" != "$s $d" ]; then rm -rf "$new"; exit 1; fi
: >"$new/log"
now >"$new/seen"
printf '%s' "$MAIN" >"$new/main"
printf '%s' "$POST" >"$new/post"
if ! mv -T "$new" "$dir" 2>/dev/null; then
  rm -rf "$new"
  heard
elif ! systemd-run --quiet --collect --unit="$unit" --setenv=PATH="$PATH" --setenv=HOME="$HOME" --setenv=LC_ALL=C \
    -p RuntimeMaxSec="$1" -p TimeoutStopSec=10 -p StandardOutput=append:"$dir/log" -p StandardError=append:"$dir/err" \
    -p ExecStopPost="/bin/sh $dir/post $dir" /bin/sh "$dir/main" "$dir" "$unit" </dev/null >&2; then
  rm -rf "$dir"
  exit 1
fi
exec 3<&0 </dev/null
{
  while read -r word; do
    case $word in
      here) heard ;;
      cancel) echo cancelled >"$dir/why"; systemctl stop --no-block "$unit" ;;
      done) rm -rf "$dir"; exit ;;
    esac
  done
  : >"$dir/left"
  trap "" TERM
  kill -TERM 0
} <&3 2>/dev/null &
exec 3<&-
# The tail of uutils notices the closed pipe only after its interval.
tail -s 0.05 -c +1 -f "$dir/log" | sed -u '/^@end$/q'
cd "$dir" && tail -c 16384 err >0.err && set -- 0.* why && printf '@files\n' && wc -c -- "$@" && cat -- "$@"
wait
