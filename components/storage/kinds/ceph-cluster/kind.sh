. ../../live/daemons.sh
. ../../live/labels.sh

# Clusters with daemons' data on a host, the one whose bootstrap has not finished, and whether there are OSDs.
survey_host() {
  for d in /var/lib/ceph/*-*-*-*-*; do if [ -d "$d" ]; then basename "$d"; fi; done
  fact begun "$(cat $BOOTSTRAP_RECORD 2>/dev/null)"
  for osd in /var/lib/ceph/*/osd.*; do if [ -d "$osd" ]; then fact osds yes; break; fi; done
}

# Runs a command while podman does not write the output of new containers to the journal, since the bootstrap prints its keys
# in some. Ceph's daemons name their log driver themselves.
without_journal() (
  setting=/etc/containers/containers.conf.d/50-croft-bootstrap.conf
  trap 'rm -f "$setting"' EXIT
  trap 'exit 143' TERM HUP
  mkdir -p "${setting%/*}"
  printf '[containers]\nlog_driver = "k8s-file"\n' >"$setting"
  "$@"
)

# The record distinguishes an unfinished bootstrap, which has no data yet and may be cleared, from a real cluster. The
# orchestrator's SSH is set up afterwards with Croft's own key, so no key is generated here.
bootstrap_cluster() {
  set -e
  mkdir -p /var/lib/croft/ceph
  record=$BOOTSTRAP_RECORD
  if [ -e "$record" ] && [ "$(cat "$record")" = "$fsid" ]; then
    progress "clearing an unfinished bootstrap"
    cephadm rm-cluster --force --fsid "$fsid" >&2
  fi
  printf %s "$fsid" > "$record"
  printf %s "$settings" > "$work/ceph.conf"
  hide_cephadm_log
  progress "bootstrapping monitor and manager"
  # By default, cephadm waits only a minute for the manager, and a small or busy host needs longer to load its modules. This
  # script's own timeout still applies.
  without_journal cephadm --retry 300 --image "$image" bootstrap --fsid "$fsid" --mon-ip "$address" --config "$work/ceph.conf" \
    --skip-ssh --skip-pull --skip-dashboard --skip-monitoring-stack --skip-firewalld --orphan-initial-daemons >&2
  # New clusters from 20.2.4 and 19.2.6 on refuse the keys that Debian's client and kernels before 7.0 can use. Earlier
  # versions have no such setting.
  # @see docs.ceph.com, "Upgrading and Rotating CephX Keys"
  ceph() { cephadm --image "$image" shell --fsid "$fsid" -- ceph "$@"; }
  monitors=$(ceph mon dump --format json)
  case $monitors in
    *'"auth_allowed_ciphers"'*) ceph mon set auth_allowed_ciphers aes,aes256k >&2 ;;
  esac
  rm -f "$record"
}

# Restores ceph.conf and the administrator's keyring through this host's monitor. Monitors share an identity with full
# access, and find each other through their own configuration. They answer only once they have a quorum.
#
# The administrator gets all capabilities back but keeps the key, since the other hosts have it: the one that the
# monitors know or, if they no longer know an administrator, the one on this host.
rescue_admin() {
  conf=/etc/ceph/ceph.conf keyring=/etc/ceph/ceph.client.admin.keyring
  [ -d "/var/lib/ceph/$fsid/mon.$host" ] || exit 1
  # Not `cephadm shell`: podman writes the output of a new container to the journal, and this one has the key.
  ask() { timeout 60 cephadm enter --fsid "$fsid" --name "mon.$host" -- ceph -n mon. -k "/var/lib/ceph/mon/ceph-$host/keyring" "$@"; }
  progress "restoring ceph.conf and the admin key"
  umask 077
  text=$(ask config generate-minimal-conf 2>/dev/null) || exit 1
  printf '%s\n' "$text" | put 0644 "$conf"
  key=$(ask auth get-key client.admin 2>/dev/null) || key=$(key_in "$keyring")
  [ -n "$key" ] || key=$(ask auth get-or-create-key client.admin 2>/dev/null) || exit 1
  grant() {
    printf '[client.admin]\n\tkey = %s\n' "$key"
    printf '\tcaps %s = "allow *"\n' mds mgr mon osd
  }
  grant | ask auth import -i - && grant | put 0600 "$keyring"
}

# Removes all daemons of the cluster from one host, with everything that belongs to them.
remove_cluster() {
  set -e
  if [ -x /usr/local/sbin/cephadm ] && [ -d "/var/lib/ceph/$fsid" ]; then
    cephadm rm-cluster --fsid "$fsid" --force >&2
  fi
  rm -rf "/var/lib/ceph/$fsid" "/var/log/ceph/$fsid" "/run/ceph/$fsid" $BOOTSTRAP_RECORD
  if [ -f /etc/ceph/ceph.conf ] && grep -q "$fsid" /etc/ceph/ceph.conf; then
    rm -f /etc/ceph/ceph.conf /etc/ceph/ceph.client.admin.keyring /etc/ceph/ceph.pub /etc/ceph/rbdmap
  fi
  rmdir /var/lib/ceph /var/log/ceph /run/ceph /etc/ceph 2>/dev/null || true
}

# Only its labels make a disk a BlueStore disk. Without them, the rest counts as free space.
empty_disk() {
  set -e
  wipefs --all --quiet "$real"
  dd if=/dev/zero of="$real" bs=1M count=10 conv=fsync status=none
  clear_label_copies
  blkdiscard "$real" 2>/dev/null || true
}
