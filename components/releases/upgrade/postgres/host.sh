# What a conversion and the check of PGDATA do on hosts.

. ../../../kubernetes/live/node/node.sh

remove_pods() {
  on_node
  use_admin_kubeconfig
  kubectl -n "$namespace" delete pods -l "$selector" --ignore-not-found --timeout 120s >/dev/null
}

ask_server() {
  on_node
  use_admin_kubeconfig
  kubectl -n "$namespace" exec "deployment/$deployment" -c "$container" -- sh -c "$question"
}

# Prints "MAJOR FOLDER" for each database in the volume $folder, unless $pgdata in it has one.
list_other_databases() {
  cd "$folder" 2>/dev/null || return 0
  [ ! -e "./$pgdata/PG_VERSION" ] || return 0
  find . -maxdepth 5 -path '*/global/pg_control' ! -path '*.croft-*' | while IFS= read -r control; do
    printf '%s %s\n' "$(tr -cd 0-9 <"${control%/*/*}/PG_VERSION" | head -c 3)" "${control%/*/*}"
  done
}
