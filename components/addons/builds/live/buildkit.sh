# `with_buildkit REGISTRIES ARGUMENT...`: runs buildctl against a daemon that lives only that long, so that a builder spends no
# memory between builds. Its mounts and the processes of its steps end with it, even if it is killed. The caller has taken its
# turn. REGISTRIES are further tables of the configuration.
with_buildkit() {
  # What a killed command has left.
  find "$BUILDS/cache" -mindepth 1 -maxdepth 1 ! -name buildkit -exec rm -rf {} +
  temporary=$BUILDS/cache/temporary
  mkdir "$temporary"
  { buildkit_configuration && printf %s "$1"; } >"$temporary/buildkitd.toml"
  shift
  # The daemon's copy of the last context must go: it would be updated only where a file's size or time differs, and so give a
  # build old code. By default, a step's log would be clipped.
  # shellcheck disable=SC2016
  TMPDIR=$temporary BUILDKIT_HOST=unix://$temporary/socket BUILDKIT_STEP_LOG_MAX_SIZE=-1 BUILDKIT_STEP_LOG_MAX_SPEED=-1 \
    unshare --mount --propagation slave --pid --mount-proc --kill-child sh -ec '
      bin=$1 files=$2
      shift 2
      "$bin/buildkitd" --config "$files/buildkitd.toml" >"$files/log" 2>&1 &
      trap "kill $! 2>/dev/null && wait" EXIT
      until [ -S "$files/socket" ] && "$bin/buildctl" debug info >/dev/null 2>&1; do
        kill -0 $! 2>/dev/null || { cat "$files/log" >&2; exit 1; }
        sleep 0.05
      done
      "$bin/buildctl" prune --all --filter type==source.local >/dev/null
      "$bin/buildctl" "$@"
    ' buildkit "$BUILDKIT/bin" "$temporary" "$@"
}

# Steps run with the node's runc, and one at a time, which suits a small host. A network of their own would need an address
# range. See BuildKit's docs/buildkitd.toml.md.
buildkit_configuration() {
  cat <<END
root = "$BUILDS/cache/buildkit"
insecure-entitlements = ["network.host"]
grpc.address = ["unix://$temporary/socket"]
otel.socketPath = "$temporary/traces"
cdi.disabled = true
history.maxEntries = 0
worker.containerd.enabled = false
worker.oci = { enabled = true, binary = "runc", networkMode = "host", max-parallelism = 1, gc = false }
END
}
