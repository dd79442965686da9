# Borg orders and prunes archives by their times, so no backup may be dated before an earlier one.

. ../../../../provider/waiting.sh
. ./borg.sh

is_synchronised() { [ "$(timedatectl show --property NTPSynchronized --value)" = yes ]; }

# `settle_clock REPOSITORY [--trust-clock]`, before a backup. If archives are dated in the future, either they or the clock are
# wrong, and only a time server or the owner can tell which.
settle_clock() {
  use_borg
  # The backup itself reports a repository that cannot be read.
  archives=$(TZ=UTC borg list --lock-wait 600 --format '{start:%s} {archive}{NL}' "$1" 2>/dev/null) || return 0
  newest=$(printf '%s\n' "$archives" | tail -n 1 | cut -d ' ' -f 1)
  [ "$newest" -gt "$(date +%s)" ] 2>/dev/null || return 0
  # A board without a battery catches up on its backup while it boots.
  if [ "${2-}" != --trust-clock ] && ! await "$CLOCK_SECONDS" "a time server" is_synchronised 2>/dev/null; then
    echo "error: the clock of $(uname -n) says $(date '+%F %R'), which is before the backup of $(date -d "@$newest" '+%F %R')," \
      "and no time server answers; correct the clock, or if it is right, run \`sh $CLOCK_PROGRAM $1 --trust-clock\` there" >&2
    return 1
  fi
  redate_archives "$1" && find "$HOME" -maxdepth 1 -type f -newermt now -exec touch {} +
}

# Dates those of $archives that are in the future before the present. They keep their order, and their distances as far as there is room.
redate_archives() {
  printf '%s\n' "$archives" | awk -v now="$(date +%s)" -v newest="$newest" '
    $1 <= now { last = $1; next }
    { time = now - 1 - (newest - $1); last = time > last ? time : last + 1; printf "%.0f %s\n", last, substr($0, length($1) + 2) }' |
    while read -r time archive; do
      utc=$(date -u -d "@$time" +%FT%T)
      # The backups of a release are ordered by their names, whose first time has to stay, since their parts have it too.
      name=$(printf '%s\n' "$archive" | sed -E "s/^(${RELEASE_SERIES}[a-z0-9-]+@.*Z)/\1@$utc.000Z/")
      [ "$name" = "$archive" ] || borg rename --lock-wait 600 "$1::$archive" "$name" </dev/null || exit
      # Without a pattern, Borg would find nothing to do.
      borg recreate --lock-wait 600 --timestamp "$utc" --exclude pf:.croft-nothing "$1::$name" </dev/null || exit
      echo "$archive was dated in the future, and now has the time $(date -d "@$time" '+%F %T')."
    done
}
