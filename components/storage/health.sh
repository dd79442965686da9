# The probes of the health check.

. ../../provider/waiting.sh
. ./live/dead-mounts.sh

report_dead_mounts() { lost_pods | factf lost; }

# Reading `$folder/.` triggers an automount. A `df` that hangs is killed if it can be, since such processes would pile up under
# --watch.
report_mount() {
  space=$(within "$seconds" timeout -s KILL "$seconds" df -B1 --output=used,avail,ipcent,target "$folder/.") || return
  fact space "$space"
}
