# One backup of this host. With `cluster=yes`, a snapshot of the cluster's etcd comes first, and its failure, which does not
# keep the files from being backed up, still counts. So does a folder behind an application's link, which `confined` leaves out.
cri() { crictl --config /dev/null --runtime-endpoint unix:///run/containerd/containerd.sock "$@"; }
snapshot() {
  data=/var/lib/etcd pki=/etc/kubernetes/pki/etcd
  rm -rf "$HOME/cluster"
  etcd=$(cri ps --quiet --name '^etcd$')
  [ -n "$etcd" ] || { echo "error: etcd does not run here" >&2; return 1; }
  # etcd can start from a database that is newer than its .snap files and older than its log: hence this order.
  mkdir -m 0700 "$HOME/cluster" && { cp $data/member/snap/*.snap "$HOME/cluster/" 2>/dev/null || :; } &&
    # The container has no other folder of the host to write to.
    cri exec --sync --timeout 600 "$etcd" etcdctl --endpoints https://localhost:2379 --cacert $pki/ca.crt \
      --cert $pki/healthcheck-client.crt --key $pki/healthcheck-client.key snapshot save $data/croft-backup.db &&
    mv $data/croft-backup.db "$HOME/cluster/etcd.db" && cp -r $data/member/wal "$HOME/cluster/"
}
configuration=$1
export BORG_WORKAROUNDS="$RENAME_WORKAROUND"
matic() { confined borgmatic --config "$configuration" --verbosity 0 --syslog-verbosity -1 "$@"; }
files() {
  case $(borgmatic --version) in
    # Ubuntu 22.04's frees no space by itself, and would read the whole repository every night.
    1.5.*)
      matic prune create && matic borg compact || return
      [ -n "$(find "$HOME/checked" -mtime -30 2>/dev/null)" ] || { matic check && touch "$HOME/checked"; } ;;
    1.*) matic ;;
    # A host may lack some of the folders. Earlier versions refuse a configuration that says so.
    *) matic --no-source-directories-must-exist ;;
  esac
}
sizes() { sh "$SIZES_PROGRAM" || echo "the size of this backup was not recorded" >&2; }
heal() { sh "$HEAL_PROGRAM" "$(cat "$HOME/repository")"; }
settle_clock() { sh "$CLOCK_PROGRAM" "$(cat "$HOME/repository")"; }
# Once a month, and after a failure, which may have led to a repair.
check_archives() {
  [ -n "$(find "$HOME/archives-checked" -mtime -30 2>/dev/null)" ] || { sh "$CHECK_PROGRAM" --archives-only && touch "$HOME/archives-checked"; }
}
# `export_metrics NAME`, from stdin, for the node exporter on a host that has one. If nobody read the pipe, its writer would log an error.
export_metrics() {
  metric=/var/lib/prometheus/node-exporter/$1.prom
  if [ -d "${metric%/*}" ]; then cat >"$metric.new" && mv "$metric.new" "$metric"; else cat >/dev/null; fi
}
saved=yes
if [ "${cluster-}" = yes ]; then snapshot || saved=no; fi
# The backup of a release may have the repository for days.
[ ! -e "$HOME/releases.lock" ] || flock "$HOME/releases.lock" true
log=$({ settle_clock && { files || { heal && files; }; } && sizes && check_archives && refuse_links; } 2>&1)
code=$?
[ -z "$log" ] || printf '%s\n' "$log" >&2
failed=1 damaged=0
[ "$code:$saved" != 0:yes ] || failed=0
if [ "$code" != 0 ] && printf '%s\n' "$log" | grep -E "$DAMAGE_PATTERN" >/dev/null; then damaged=1; fi
printf 'croft_backup_failed %s\ncroft_backup_repository_damaged %s\n' $failed $damaged | export_metrics croft-backup-result
[ "$code" = 0 ] || rm -f "$HOME/archives-checked"
# One host backs up the releases too. In this run, they do not compete for the repository, and a failure is reported like any other.
[ ! -f "$RELEASES_PROGRAM" ] || sh "$RELEASES_PROGRAM" || exit
[ "$code" = 0 ] || exit "$code"
[ "$saved" = yes ] || { echo "error: there is no snapshot of the cluster in this backup" >&2; exit 1; }
touch "$HOME/done"
echo "croft_backup_seconds $(date +%s)" | export_metrics croft-backup
