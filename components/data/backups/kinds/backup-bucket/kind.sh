. ../../live/bucket.sh

read_bucket() {
  if [ -f "$BUCKET_CONFIG" ]; then
    sha256sum <"$BUCKET_CONFIG" | cut -c1-64 | factf hash
    rights 0600 "$BUCKET_CONFIG" | factf rights
  fi
  fact now "$(date +%s)"
  report_copy
}

use_declared_keys() {
  use_bucket
  rclone_config=$work/rclone.conf
  (umask 077; printf '%s' "$config_with_keys" >"$rclone_config")
}

# Before the first `pulumi up` with a bucket, the host has no rclone yet.
list_bucket() {
  command -v rclone >/dev/null || return 0
  use_declared_keys
  output=$(ask_bucket lsf copy: 2>&1 >/dev/null) || fact refusal "$output"
}

apply_bucket() {
  set -eu
  use_declared_keys
  progress "trying the keys"
  echo test >"$work/test"
  ask_bucket copyto "$work/test" copy:_test
  ask_bucket cat copy:_test >/dev/null
  ask_bucket deletefile copy:_test
  # What is known about another bucket does not hold for this one.
  if [ "$(cat "$COPY_HOME/since" 2>/dev/null)" != "$destination" ]; then
    stop_copy
    mkdir -p "$COPY_HOME"
    printf '%s' "$destination" | put 0600 "$COPY_HOME/since"
  fi
  put 0600 "$BUCKET_CONFIG" <"$rclone_config"
  write_copy_metric
}

stop_copy() {
  systemctl stop "$COPY_UNIT" 2>/dev/null || :
  systemctl reset-failed "$COPY_UNIT" 2>/dev/null || :
  rm -rf "$COPY_HOME"
}

# The metric would go stale and fire an alert.
remove_bucket() {
  stop_copy
  rm -f "$BUCKET_CONFIG" "$COPY_METRIC"
}
