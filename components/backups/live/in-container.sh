# The user's own commands, which run in a container of $pod in $namespace.

# `run_in_container CONTAINER COMMAND` sets `$said` to what the command has written to stderr.
run_in_container() {
  # Without pipefail, `dump | gzip` would always succeed. Debian's sh lacks it, and Alpine has no bash.
  strictly='command -v bash >/dev/null && exec bash -eo pipefail -c "$0"
    (set -o pipefail) 2>/dev/null && set -o pipefail; set -e; eval "$0"'
  said=$(timeout 3600 kubectl --server "https://$server" -n "$namespace" exec "$pod" -c "$1" -- \
    sh -c "$strictly" "$2" 2>&1 >/dev/null </dev/null) && return
  [ $? != 124 ] || said="it has not ended within an hour"
  return 1
}
