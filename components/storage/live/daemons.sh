# Ceph's daemons on a host.

. ../../../provider/systemd.sh

# `key_in FILE`: prints the key in a keyring; nothing if there is none.
key_in() { sed -n 's/^[[:space:]]*key *= *//p' "$1" 2>/dev/null | head -n 1; }

read_daemon_key() {
  key_in "/var/lib/ceph/$fsid/$daemon/keyring"
}

# Prints those folders of `$fsid` that are missing and without which no Ceph container starts. Cleaning up /var/log
# deletes one, which a running daemon does not notice.
folders_gone() {
  for folder in "/var/log/ceph/$fsid" "/var/lib/ceph/$fsid/crash"; do [ -d "$folder" ] || echo "$folder"; done
}

# cephadm writes the keys that it generates or deploys to its log, and creates that file for all users to read.
hide_cephadm_log() { mkdir -p /var/log/ceph && chmod o-rwx /var/log/ceph; }
cephadm_log_is_public() {
  [ -e /var/log/ceph/cephadm.log ] && [ -n "$(find -H /var/log/ceph -maxdepth 0 -perm -o+x)" ]
}

# Creates the missing folders as the orchestrator would.
make_folders() (
  hide_cephadm_log
  for folder in $(folders_gone); do
    mkdir -p "$folder" && chmod 0770 "$folder" && chown --reference="/var/lib/ceph/$fsid" "$folder"
  done
)

# Fact `daemons`: a line for each of $daemons that are placed here, "STATE NAME", followed by its last log lines unless it is
# running. A corrupt database is reported instead, since it causes whatever a monitor logs afterwards. Timestamps and thread
# IDs are removed.
read_daemons() {
  for folder in /var/lib/ceph/*-*-*-*-*/$daemons; do
    [ -d "$folder" ] || continue
    fsid=${folder%/*}
    unit=ceph-${fsid##*/}@${folder##*/}.service
    state=$(systemctl is-active "$unit")
    logged=$(journalctl -q -n 60 --no-pager -o cat -u "$unit" | grep Corruption: | tail -n 1)
    case $state in
      active | inactive) ;;
      *) [ -n "$logged" ] || logged=$(last_log_lines "$unit") ;;
    esac
    printf '%s\n' "$state ${folder##*/} $logged" | sed -E 's/ (debug )?[0-9-]+T[^ ]+ [0-9a-f]+ +-?[0-9]+ / /'
  done | factf daemons
}

# Starts the daemons of $services that the orchestrator has placed here, as it would do itself if it ran.
wake_daemons() {
  for service in $services; do
    for folder in "/var/lib/ceph/$fsid/$service".*; do
      [ -d "$folder" ] || continue
      unit=ceph-$fsid@${folder##*/}.service
      if systemctl --quiet is-active "$unit"; then continue; fi
      progress "starting $unit"
      systemctl reset-failed "$unit" 2>/dev/null || :
      make_folders
      unmask "$unit"
      systemctl --quiet enable "$unit" && systemctl start "$unit" || :
    done
  done
}
