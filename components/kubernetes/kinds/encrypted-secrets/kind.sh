. ../../live/etcd/etcd.sh

# Prints "plain" if etcd has any Secret that is not encrypted, and otherwise "encrypted". Fails if it does not answer.
stored_as() {
  answer=$(ask_etcd "$local_etcd/v3/kv/txn" "$query") || return 1
  case $answer in *'"count":'*) echo plain ;; *) echo encrypted ;; esac
}

read_secrets() {
  on_node
  stored=$(stored_as) || exit 0
  fact stored "$stored"
}

# An empty patch changes no field and cannot conflict with another writer. The API server stores the Secret again only if it
# is not encrypted yet. Some may be deleted meanwhile, so etcd decides whether this has succeeded.
rewrite_secrets() {
  on_node
  use_admin_kubeconfig
  scratch
  etcd_timeout=30
  for _ in 1 2 3; do
    [ "$(stored_as)" != encrypted ] || return 0
    progress "rewriting all Secrets"
    kubectl get secrets --all-namespaces -o json |
      kubectl patch -f - --type merge --patch '{}' >/dev/null 2>"$tmp/errors" || sleep 5
  done
  [ "$(stored_as)" != encrypted ] || return 0
  echo "some Secrets are still not encrypted; remove the cause, and run \`npx croft up\` again:" >&2
  tail -n 5 "$tmp/errors" | cut -c1-300 >&2
  return 1
}
