# The containers of a host, as its runtime knows them.

# Prints the line of a log that shows why its process exited: the last one about an error, or else the last one. The lines of
# a stack trace, which follow it, do not count.
last_error() {
  awk '/^[[:space:]]|^goroutine |[[:alnum:]][(].*[)]$/ { next }
    tolower($0) ~ /fatal|panic|error|fail/ { last_error = $0 }
    { last = $0 }
    END { print (last_error == "" ? last : last_error) }' | cut -c1-400
}

# `cri ARGUMENTS`: runs crictl against containerd.
cri() { crictl --config /dev/null --runtime-endpoint unix:///run/containerd/containerd.sock "$@"; }

# `cri_stop SECONDS ID...`: stops containers, and kills them after that time. By default, crictl would fail two seconds later, which
# a busy machine needs for the kill. An API server without its etcd has to be killed.
cri_stop() { cri --timeout 60s stop --timeout "$@"; }

# `running NAME`: prints the IDs of the running containers of that name.
running() { cri ps --quiet --name "^$1$"; }

# `last_log_line NAME`: prints that line of the log of the latest container of this name.
last_log_line() {
  latest=$(cri ps --all --quiet --latest --name "^$1$" || :)
  [ -z "$latest" ] || cri logs --tail 60 "$latest" 2>&1 | last_error
}

# Removes all pods, by force.
remove_pods() {
  for pod in $(cri pods -q 2>/dev/null); do
    cri rmp -f "$pod" >/dev/null 2>&1 || true
  done
}
