. ../../../../provider/systemd.sh
. ../../live/node/static-pods.sh
. ../../live/node/image-store.sh

# Prints the error about its database that containerd has logged since its last start. After such an error it answers no
# request, though systemd may report it as running.
damage() {
  life=$(systemctl show -p InvocationID --value containerd.service)
  journalctl -q --no-pager -o cat "_SYSTEMD_INVOCATION_ID=$life" | grep -m 1 -E \
    -e '(invalid database|version mismatch|checksum error|file size too small).*metadata\.v1\.bolt' \
    -e '^panic: (freepages|page |assertion failed)' | cut -c1-300
}

# Fact `store`: containerd has a folder; `answers`: it answers. If not, `damage` and `log` give the reason. Stdout:
# "REFERENCE SHA256 pinned" (or "loose") per image.
read_images() {
  use_store
  [ -d "$root" ] || exit 0
  fact store yes
  limit="--timeout 15s"
  if ! list=$(store ls 2>/dev/null); then
    # A stopped containerd shows as drift of its Service resource.
    if [ "$(systemctl is-active containerd.service)" != inactive ]; then
      fact damage "$(damage)"
      fact log "$(last_log_lines containerd.service)"
    fi
    exit 0
  fi
  fact answers yes
  printf '%s\n' "$list" | remembered | kept
}

# Whether containerd's database is damaged, or lists an image of $wanted whose content is gone: its folder was emptied,
# while it ran or before it started.
lost() {
  list=$(store ls 2>/dev/null) || { [ -n "$(damage)" ]; return; }
  known=$(printf '%s\n' "$list" | remembered | grep -F -e "$wanted" || :)
  [ -n "$known" ] && [ "$(printf '%s\n' "$known" | kept)" != "$known" ]
}

# Prints processes of containers unknown to containerd; they would hold the ports of new ones.
strays() {
  files=$(find /sys/fs/cgroup -path '*/kubepods*' -name cgroup.procs)
  # Listed after the processes, because a container is on this list before its first process exists.
  known=$(ctr --namespace k8s.io containers ls --quiet)
  printf '%s\n' "$files" | grep -E '[0-9a-f]{64}(\.scope)?/cgroup.procs$' | grep -Fv -e "${known:-none}" |
    xargs -r cat 2>/dev/null || :
}

# containerd does not pull an image again while it still lists it, so its metadata are deleted and all containers are killed.
reset_containerd() {
  progress "containerd has lost its data: restarting all containers of this host"
  own_server
  come_back=$(condition_of etcd)
  # Checks "enabled" and not "active": without containerd, the kubelet may just have exited.
  if systemctl -q is-enabled kubelet.service 2>/dev/null; then kubelet=yes; fi
  # Exit code 5: it has no unit, as on a host whose cluster was destroyed.
  systemctl stop kubelet.service || [ $? = 5 ]
  # Also the pods that have started next to the strays: kube-network-policies tries only once to open its queue.
  remove_pods
  if lost; then
    systemctl stop containerd.service
    mv -f "$root/io.containerd.metadata.v1.bolt/meta.db" "$root/meta.db.old" 2>/dev/null || :
    rm -rf "$root"/io.containerd.*
    systemctl start containerd.service
  fi
  strays | xargs -r kill -KILL 2>/dev/null || :
}

# Once the images are there: starts the kubelet, which starts the static pods without their back-off. Waits until they are
# ready, or only until they are running if etcd was not ready before.
resume() {
  systemctl start kubelet.service
  for manifest in "$etc/manifests"/*.yaml; do
    if [ -e "$manifest" ]; then
      name=${manifest##*/}
      await_pod "${name%.yaml}" $come_back
    fi
  done
}

# `$wanted` has lines "REFERENCE SHA256". Images are pulled by digest and never by tag, so a digest that the registry
# does not have is an error. If all containers of the host must restart for it, this only prints the fact `lost`, unless
# `$reset` is "yes".
#
# See kubernetes.io, "Garbage collection"; containerd internal/cri/labels
pull_images() {
  use_store
  on_node
  kubelet=no
  if [ "$reset" = yes ]; then reset_containerd
  elif lost || [ -n "$(strays)" ]; then
    fact lost yes
    exit 0
  fi
  printf '%s\n' "$wanted" | while read -r reference digest; do
    by_digest=${reference%:*}@sha256:$digest
    if ! store ls "name==$reference" | grep -q "sha256:$digest"; then
      progress "pulling $reference"
      store pull --hosts-dir /etc/containerd/certs.d "$by_digest" >/dev/null
      store tag --force "$by_digest" "$reference" >/dev/null
    fi
    store label "$reference" $pinned >/dev/null
  done
  [ "$kubelet" = no ] || resume
}

# Lets garbage collection remove `$references` again; missing ones are ignored.
unpin_images() {
  use_store
  for reference in $references; do
    store label "$reference" io.cri-containerd.pinned= >/dev/null 2>&1 || true
  done
}
