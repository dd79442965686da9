# What most scripts on a node use: its paths, the API, kubeadm and the Kubernetes binaries.

# The beginning of a script on a node.
#
# Croft's files on a node are in /var/lib/croft/kubernetes: `member` (the digest of the CA, written when a join
# has succeeded), `joining` (empty, while it has not), `manifests/` and `kubelet/` (as kubeadm created them),
# `kubeadm.yaml`.
on_node() {
  set -eu
  export PATH=/usr/local/bin:/usr/local/sbin:/usr/sbin:/usr/bin:/sbin:/bin
  export KUBECONFIG=/etc/kubernetes/admin.conf
  etc=/etc/kubernetes own=/var/lib/croft/kubernetes
}

# Sets `$tmp` to a folder for temporary files.
scratch() { tmp=$work/.scratch; mkdir -p "$tmp"; }

# Prints the digest of the CA of the host's cluster, or nothing if the host is not a member. If the record is lost, the
# files that a join writes last count: a node that serves must never be taken for a new one.
member() {
  if [ -f "$own/member" ]; then cat "$own/member"
  elif [ ! -e "$own/joining" ] && [ -f "$etc/kubelet.conf" ] && [ -f "$etc/pki/ca.crt" ]; then
    sha256sum <"$etc/pki/ca.crt" | cut -c1-64
  fi
}

# Sets `$server` to the host's own API server.
own_server() {
  server=$(sed -n 's/.*--advertise-address=//p' "$etc/manifests/kube-apiserver.yaml" 2>/dev/null || :)
  case $server in *:*) server="[$server]" ;; esac
  server=$server:$API_PORT
}

# Fact `member`: the output of `member`, also kept in `$digest`; no fact if the host is not a member.
read_member() {
  digest=$(member)
  [ -z "$digest" ] || fact member "$digest"
}

# `ask PATH`: a request to the API with the kubelet's own credentials; `server` is "host:port".
ask() {
  curl -sS --max-time 5 --cacert "$etc/pki/ca.crt" \
    --cert $KUBELET_CERTIFICATE -w '\n%{http_code}' "https://$server$1" 2>/dev/null
}

# For scripts on a healthy control plane. `kubectl` uses that host's own API server, so that it works while the balancer
# does not.
use_admin_kubeconfig() {
  own_server
  kubectl() { command kubectl --server "https://$server" "$@"; }
}

# That `kubectl` with a timeout, for reads. It names the server again, since `timeout` runs binaries and not shell functions.
kubectl_with_timeout() { timeout 15 kubectl --server "https://$server" "$@"; }

# `longest_stop ARGUMENT...`: the longest termination grace period, in seconds, of the pods that these arguments of
# `kubectl get pods` select. It comes from the cluster, because the inventory does not know what a chart sets.
longest_stop() {
  kubectl get pods "$@" -o 'jsonpath={range .items[*]}{.spec.terminationGracePeriodSeconds}{"\n"}{end}' </dev/null |
    awk 'BEGIN { most = 30 } $1 + 0 > most { most = $1 } END { print most }'
}

# `drain_node FLAG...`: evicts the pods of `$node` that may be evicted. Disruption budgets get two minutes to allow it.
drain_node() {
  progress "draining $node"
  drain_seconds=$((120 + $(longest_stop --all-namespaces --field-selector "spec.nodeName=$node")))
  kubectl drain "$node" --ignore-daemonsets --delete-emptydir-data --timeout="${drain_seconds}s" "$@" >"$tmp/drain" 2>&1 &&
    return 0
  tail -n 5 "$tmp/drain" >&2
  return 1
}

# `kubeadm_step ARGUMENTS`: reports kubeadm's phases as progress, and the end of its log as the error.
kubeadm_step() {
  scratch
  phase=[kubeadm
  { kubeadm "$@" 2>&1 && echo "rc=0" || echo "rc=1"; } | while IFS= read -r line; do
    printf '%s\n' "$line" >>"$tmp/kubeadm.log"
    case $line in
      "$phase"*) ;;
      '['*']'*) phase="${line%%]*}]"; p=${phase#?}; progress "kubeadm ${p%]}" ;;
    esac
  done
  grep -q '^rc=0$' "$tmp/kubeadm.log" && rm "$tmp/kubeadm.log" && return 0
  grep -v '^rc=' "$tmp/kubeadm.log" | tail -n 12 >&2
  rm -f "$tmp/kubeadm.log"
  return 1
}

# `$preflight`: with cgroups v1, kubeadm has to be told explicitly to continue; on all other hosts, all its checks
# count.
set_preflight() {
  preflight=
  [ -f /sys/fs/cgroup/cgroup.controllers ] || preflight=--ignore-preflight-errors=SystemVerification
}

# `regenerate "FILE..." COMMAND...`: moves the files away while the command creates them, since it would keep existing
# ones. If it fails they are restored: a host is better off with old files than with none.
regenerate() {
  files=$1
  shift
  for file in $files; do
    aside "$file"
    [ ! -e "$file" ] || mv -f "$file" "$file.old"
  done
  if ! "$@"; then
    for file in $files; do [ ! -e "$file.old" ] || mv -f "$file.old" "$file"; done
    return 1
  fi
  for file in $files; do rm -f "$file.old"; done
}

# Reads "MODE PATH BASE64" lines from stdin up to an empty one, and writes each file atomically.
receive_files() {
  while read -r mode path data; do
    [ -n "$mode" ] || break
    printf '%s' "$data" | base64 -d | put "$mode" "$path"
  done
}

# `use_programs NAME...`: switches these commands of the host to `$version`.
use_programs() {
  for p in "$@"; do
    [ -x "$PROGRAM_FOLDERS/$version/$p" ] || { echo "$p $version is not installed" >&2; return 1; }
    ln -sfn "$PROGRAM_FOLDERS/$version/$p" "/usr/local/bin/.croft-$p"
    mv -fT "/usr/local/bin/.croft-$p" "/usr/local/bin/$p"
  done
}

# Fact `programs`: the link target of each command, one per line; an empty line if it is not a link.
read_programs() {
  fact programs "$(for p in $PROGRAMS; do readlink "/usr/local/bin/$p" || echo; done)"
}

# Removes the links, but nothing that somebody else has put there.
drop_programs() {
  for p in $PROGRAMS; do
    case $(readlink "/usr/local/bin/$p" || :) in "$PROGRAM_FOLDERS"/*) rm -f "/usr/local/bin/$p" ;; esac
  done
}

read_standing() {
  on_node
  digest=$(member)
  [ -z "$digest" ] || fact member yes
  own_server
  case $(ask /readyz) in ok*) fact ready yes ;; esac
  :
}
