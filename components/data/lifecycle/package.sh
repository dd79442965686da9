. ../../kubernetes/live/node/node.sh

# `run_package FOLDER ARGUMENT...`, on a control plane.
run_package() {
  on_node
  own_server
  command -v python3 >/dev/null || { echo "Python is missing; run \`npx croft up\` first, or \`apt install python3\` there" >&2; exit 1; }
  cd "$1" || exit
  shift
  exec python3 -BEsu -m croft_lifecycle "$server" "$@"
}
