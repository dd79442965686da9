# What is read of every node.

. ../../../../provider/systemd.sh
. ../../../../provider/waiting.sh
. ../network/cni.sh
. ./kubelet.sh
. ./node.sh

# `certificate NAME FILE` prints the name and the certificates of a PEM file or a kubeconfig. If the key is a file
# beside it, its public half is printed too. Keys themselves stay on the host. For a missing file, only the name is
# printed.
certificate() {
  echo "# $1"
  case $1 in
    *.conf) sed -n 's/.*client-certificate-data: //p' "$2" 2>/dev/null | base64 -d 2>/dev/null || : ;;
    *) sed -n '/BEGIN CERTIFICATE/,/END CERTIFICATE/p' "$2" 2>/dev/null || : ;;
  esac
  case $1 in *.crt) openssl pkey -in "${2%.crt}.key" -pubout 2>/dev/null || : ;; esac
}

# Facts `kubelet.conf` and so on: the text of each kubeconfig, empty if it is missing. Secrets stay on the host, and so
# do certificates, whose expiry is read elsewhere. The names of their fields are sent, since a token in addition to
# them, or instead of them, is a fault.
read_kubeconfigs() {
  for name in $KUBECONFIGS; do
    fact "$name" "$(sed -E 's/((client-key-data|client-certificate-data|token|password)"?:).*/\1/' "$etc/$name" 2>/dev/null || :)"
  done
}

# `too_open ACTION...`: runs this action of find(1) on the node's files that do not belong to root, that others may write
# or, if they contain keys, read. Permissions narrower than kubeadm's are no fault: hardened nodes have them.
too_open() {
  find $ROOT_OWNED_PATHS -maxdepth 2 ! -type l \( ! -user root -o -perm /022 -o -perm /077 \
    \( -name '*.key' -o -name '*.pem' -o -name '*.conf' -o -path "$etc/manifests/*" -o -path /var/lib/etcd \) \) \
    "$@" 2>/dev/null || :
  find $ROOT_OWNED_FOLDERS -maxdepth 0 \( ! -user root -o -perm /022 \) "$@" 2>/dev/null || :
}

# Fact `permissions`: one "/etc/kubernetes/pki/ca.key 0644 root:root" per line, nothing if no file is too open. Fact
# `readable`: the same for the files that only a hardened node restricts.
read_permissions() {
  fact permissions "$(too_open -printf '%p %#m %u:%g\n')"
  fact readable "$(find $STRICT_FILES -maxdepth 0 -perm /177 -printf '%p %#m %u:%g\n' 2>/dev/null || :)"
}

# The part of a read that all nodes share; `server` is "host:port" of the API that the node uses.
read_node() {
  on_node
  read_member
  read_kubelet_service
  read_programs
  read_kubelet_files
  [ ! -f $KUBELET_OPTIONS_FILE ] || factf kubelet_options <$KUBELET_OPTIONS_FILE
  read_kubeconfigs
  read_cni
  read_permissions
  [ -f "$own/member" ] || fact unrecorded yes
  find_drop_ins kubelet.service
  if [ -f /etc/systemd/system/kubelet.service ]; then
    {
      cat /etc/systemd/system/kubelet.service
      for file in $drop_ins; do printf '# %s\n' "$file"; cat "$file"; done
    } | factf unit
  fi
  fact ended "$ended"
  certificate kubelet "$KUBELET_CERTIFICATE" | factf certificates
  api_answers() {
    object=$(ask "/api/v1/nodes/$node" || :)
    case $object in *000 | *5[0-9][0-9]) return 1 ;; esac
  }
  # An election, or a busy moment, is over within seconds: only a failure that lasts for ten is reported.
  await 10 "the API" api_answers 2>/dev/null || :
  fact node "$object"
}
