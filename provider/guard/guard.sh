. ./shared.sh

due() {
  read -r up _ </proc/uptime
  echo $((${up%%.*} + $1)) >"$2/deadline.new"
  mv "$2/deadline.new" "$2/deadline"
}

watch() { systemd-run --quiet --collect --unit="croft-guard-$1" /bin/sh "$STORE/revert" wait "$1"; }

arm() (
  set -e
  umask 077
  mkdir -p "$STORE"
  exec 9>"$STORE/lock"
  flock -w $QUEUE_SECONDS 9 || { echo "another change that could lock Croft out has not ended" >&2; exit 1; }
  # After a reboot the host knows nothing of this order any more, and it is sent again: once is enough.
  if [ "$(cat "$STORE/reverted" 2>/dev/null)" = "$guard_id" ]; then
    echo "the host has restored the old state" >&2
    exit 1
  fi
  n=0 idle=0
  while [ -e "$guard_dir" ]; do
    # The one that waited for its deadline was killed, or power went in the moment of the decision. Or it has just ended
    # because somebody has confirmed, who takes the guard away himself and is given his time for it.
    other=$(cat "$guard_dir/id" 2>/dev/null) || other=gone
    if ! systemctl -q is-active "croft-guard-$other.service"; then
      idle=$((idle + 1))
      if [ ! -e "$guard_dir/decided" ]; then watch "$other" || true
      elif [ "$idle" -gt $((CONFIRM_SECONDS * 5)) ]; then rm -rf "$guard_dir"; fi
    fi
    n=$((n + 1))
    [ "$n" -lt $((QUEUE_SECONDS * 5)) ] || { echo "guard $other is still pending" >&2; exit 1; }
    sleep 0.2
  done
  new=$STORE/.armed.croft
  rm -rf "$new"
  # Half a guard would restore half a state, so any error from here on ends the change before it has begun.
  disarm() {
    echo "the old state could not be saved, so nothing was changed" >&2
    rm -rf "$new" "$guard_dir"
    disable_boot
  }
  trap disarm EXIT
  mkdir -m 0700 "$new" "$new/undecided"
  cd "$new"
  printf '%s' "$REVERT" >"$STORE/revert"
  echo "$guard_id" >id
  echo "croft-${CROFT_WORK##*/}.service" >work
  due $CHANGE_SECONDS "$new"
  printf '%s\n' "$guard_paths" >paths
  while IFS= read -r path; do
    if [ -e "$path" ] || [ -h "$path" ]; then printf '%s\n' "${path#/}"; fi
  done <paths >present
  # Exit code 1 only says that something was written to meanwhile.
  tar -C / -cpf files.tar -T present || [ $? = 1 ]
  tar --quoting-style=literal -tf files.tar | sed 's|/$||' >listed
  for unit in $guard_units; do
    systemctl show -p ActiveState -p UnitFileState -- "$unit" | awk -F= -v unit="$unit" '
      { is[$1] = $2 }
      END { print unit, is["ActiveState"] ~ /^(active|reloading|activating)$/ ? "active" : "inactive", is["UnitFileState"] }'
  done >units
  if [ "$guard_network" = yes ]; then
    network_state >network
    nft list tables >tables 2>/dev/null || true
    families=-4
    [ ! -e /proc/net/if_inet6 ] || families="-4 -6"
    # Routes of several links, or of none, are in the files without a name only.
    for family in $families; do ip $family route save table main >"routes$family"; done
    while read -r what name value; do
      [ "$what" = link ] || continue
      # Links of containers come and go.
      ip address save dev "$name" >"addresses.$name" || [ ! -e "/sys/class/net/$name" ]
      for family in $families; do
        ip $family route save table main dev "$name" >"routes$family.$name" || [ ! -e "/sys/class/net/$name" ]
      done
    done <network
  fi
  sync "$new"/* "$STORE/revert"
  enable_boot
  mv -T "$new" "$guard_dir"
  sync "$STORE"
  watch "$guard_id"
  trap - EXIT
)

# Makes a change ($guard_change) after arming a guard, and sets a deadline for its confirmation, in uptime, since the
# clock of a new host may jump. Only one guard at a time, since a second one would save a state that is not the old one.
# Only the unit that waits for the deadline, and the next boot, restore anything.
change_guarded() {
  if [ -z "${CROFT_WORK-}" ]; then
    echo "refused: this change could lock Croft out, and without systemd nothing would undo it" >&2
    exit 1
  fi
  guard_dir=$STORE/armed
  # Not in a condition: there the shell would ignore `set -e`.
  arm </dev/null
  [ $? = 0 ] || exit 1
  ( eval "$guard_change" )
  code=$?
  # Before `changed`, since a slow change has outlived its first deadline, which counts again from then on.
  if [ "$code" = 0 ]; then due "${guard_proof:-$PROOF_SECONDS}" "$guard_dir"; fi
  : >"$guard_dir/changed"
  [ "$code" != 0 ] || exit 0
  due 0 "$guard_dir"
  while [ "$(cat "$guard_dir/id" 2>/dev/null)" = "$guard_id" ]; do sleep 0.2; done
  echo "the old state is back" >&2
  exit "$code"
}

# Sent over a new connection: the change stays, also after a reboot.
confirm_change() {
  dir=$STORE/armed
  [ "$(cat "$dir/id" 2>/dev/null)" = "$guard_id" ] || exit "$REVERTED"
  mv -T "$dir/undecided" "$dir/decided" 2>/dev/null || exit "$REVERTING"
  disable_boot
  mv -T "$dir" "$STORE/.$guard_id" && rm -rf "$STORE/.$guard_id"
}
