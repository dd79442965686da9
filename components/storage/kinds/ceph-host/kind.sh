. ../../../../provider/systemd.sh
. ../../../../provider/waiting.sh
. ../../live/daemons.sh

name_admin_files() {
  conf=/etc/ceph/ceph.conf keyring=/etc/ceph/ceph.client.admin.keyring
}

# The key leaves the host only as a hash.
read_admin_files() {
  name_admin_files
  [ ! -s "$conf" ] || factf conf <"$conf"
  [ ! -s "$keyring" ] || fact key "$(sed -n 's/^[[:space:]]*key *= *//p' "$keyring" | tr -d '\n' | sha256sum | cut -c1-64)"
  {
    [ ! -e "$conf" ] || rights 0644 "$conf" | sed 's/^# /the configuration is a /'
    [ ! -e "$keyring" ] || rights 0600 "$keyring" | sed 's/^# /the key is a /'
  } | factf rights
}

send_keyring() {
  name_admin_files
  factf keyring <"$keyring"
}

receive_admin_files() {
  name_admin_files
  umask 077
  printf '%s' "$text" | put 0644 "$conf"
  put 0600 "$keyring"
}

prepare_to_join() { hide_cephadm_log; }

has_admin_files() { [ -s "$keyring" ] && [ -s "$conf" ]; }

# The orchestrator distributes it once in each of its rounds, and a round on slow hosts takes minutes.
await_admin_key() {
  name_admin_files
  await 600 "Ceph's orchestrator to deliver the admin key" has_admin_files
}

# `with_units FUNCTION`: calls it with the units that start Ceph at boot: each daemon that the orchestrator has placed
# here, and the targets.
with_units() {
  action=$1
  etc=/etc/systemd/system data=/var/lib/ceph/$fsid
  set --
  for folder in "$data"/*.*/; do
    folder=${folder%/}
    if [ -e "$folder/unit.run" ] || [ -e "$folder/unit.meta" ]; then
      set -- "$@" "ceph-$fsid@${folder##*/}.service"
    fi
  done
  [ $# = 0 ] || set -- ceph.target "ceph-$fsid.target" "$@"
  "$action" "$@"
}

# `has_file UNIT`: whether its file exists. systemd reports no state for a unit without one.
has_file() {
  case $1 in
    *@*) [ -e "$etc/ceph-$fsid@.service" ] ;;
    *) [ -e "$etc/$1" ] ;;
  esac
}

name_of() { name=${1#*@}; name=${name%.service}; }

# `missing_files UNIT`: prints the missing files that its daemon needs to start. A running daemon does not notice.
missing_files() {
  name_of "$1"
  case $1 in
    *@mon.* | *@mgr.* | *@mds.* | *@osd.* | *@rgw.*) files="unit.run config keyring" ;;
    *@*) files=unit.run ;;
    *) files= ;;
  esac
  for file in $files; do [ -s "$data/$name/$file" ] || echo "$name has no $file"; done
}

# Fact `units`: one line per unit that will not start at the next boot, or not as the orchestrator has set it up.
read_units() { with_units report_each; }
report_each() {
  {
    [ $# = 0 ] || for folder in $(folders_gone); do echo "$folder is gone"; done
    [ $# = 0 ] || ! cephadm_log_is_public || echo "all users can read the keys in /var/log/ceph/cephadm.log"
    for unit in "$@" "ceph-$fsid@.service"; do
      find_drop_ins "$unit"
      for file in $drop_ins; do echo "$file is undeclared"; done
    done
    for unit in "$@"; do
      shift
      missing_files "$unit"
      if has_file "$unit"; then set -- "$@" "$unit"; else echo "$unit is gone"; fi
    done
    for state in $(systemctl is-enabled -- "$@" 2>/dev/null); do
      [ "$state" = enabled ] || printf '%s is %s\n' "$1" "$state"
      shift
    done
  } | factf units
}

# If files are missing, fact `lost` has the daemons that lack their own. Unit files come back with any daemon, so if only
# these are missing, fact `any` has all daemons.
enable_units() { with_units enable_each; }
enable_each() {
  [ $# = 0 ] || make_folders
  all='' lost='' gone=''
  for unit in "$@"; do
    name_of "$unit"
    case $unit in *@*) all="$all $name" ;; esac
    [ -z "$(missing_files "$unit")" ] || lost="$lost $name"
    has_file "$unit" || gone=yes
  done
  if [ -n "$lost$gone" ]; then
    if [ -n "$lost" ]; then fact lost "$lost"; else fact any "$all"; fi
    exit 0
  fi
  for unit in "$@" "ceph-$fsid@.service"; do remove_drop_ins "$unit"; done
  for unit in "$@"; do unmask "$unit"; done
  systemctl --quiet enable -- "$@"
}

# Waits until the orchestrator has written the files of $daemon, and then until it has restarted it.
await_daemon() { with_units await_restart; }
await_restart() {
  has_all_files() { [ -z "$(missing_files "$1")" ] && has_file "$1"; }
  for unit in ceph.target "ceph-$fsid.target" "ceph-$fsid@$daemon.service"; do
    await 120 "the orchestrator to create the files of $unit" has_all_files "$unit" || exit 1
  done
  unit=ceph-$fsid@$daemon.service
  cd "$data/$daemon" || exit
  made=$(stat -c %Y "$etc/ceph-$fsid@.service" unit.run config keyring 2>/dev/null | sort -n | tail -n 1)
  started() {
    since=$(systemctl show -p ActiveEnterTimestamp --timestamp=unix --value -- "$unit")
    [ "${since#@}" -ge "$made" ] 2>/dev/null
  }
  await 60 "$daemon to start again" started || :
}

remove_former_daemons() {
  cd "/var/lib/ceph/$fsid" 2>/dev/null || exit 0
  for name in mon.* mgr.* mds.*; do
    if [ -d "$name" ]; then cephadm rm-daemon --fsid "$fsid" --name "$name" --force >&2 || exit; fi
  done
}

# The next bootstrap on this host would mistake the leftovers for a running cluster.
clean_host() {
  set -e
  if [ -x /usr/local/sbin/cephadm ] && [ -d "/var/lib/ceph/$fsid" ]; then
    cephadm rm-cluster --fsid "$fsid" --force >&2
  fi
  rm -rf "/var/lib/ceph/$fsid" "/var/log/ceph/$fsid" "/run/ceph/$fsid"
  if [ -f /etc/ceph/ceph.conf ] && grep -q "$fsid" /etc/ceph/ceph.conf; then
    rm -f /etc/ceph/ceph.conf /etc/ceph/ceph.client.admin.keyring
  fi
}
