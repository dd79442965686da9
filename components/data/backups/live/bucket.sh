# The bucket with the copy of the backups. In rclone's configuration, "copy:" is the site's folder there:
#   HOST/SERIES/config, README, data/   one Borg repository of the host, without its index
#   HOST/SERIES/copies/TIME-N           the copy of that time is complete, and consists of the segments up to N
#   _state/state@TIME.tar               a repository with only this backup of the state

. ../../../../provider/systemd.sh

use_bucket() {
  rclone_config=$BUCKET_CONFIG keys_advice=$KEYS_ADVICE
  export BORG_PASSCOMMAND="cat $COPY_PASSPHRASE" BORG_WORKAROUNDS="$RENAME_WORKAROUND"
}

# After an upload, rclone 1.60 would ask for the object by its version, which Cloudflare R2 refuses. The server still checks
# each upload against its Content-MD5.
run_rclone() { rclone --config "$rclone_config" --ask-password=false --s3-no-head "$@"; }

# `ask_bucket ARGUMENT...` is for short requests of rclone. It gives up soon, and then says why in one line.
ask_bucket() {
  { said=$(run_rclone --contimeout 10s --timeout 20s --retries 1 --low-level-retries 2 "$@" 2>&1 >&3); } 3>&1 && return
  case $said in
    *InvalidAccessKeyId* | *SignatureDoesNotMatch* | *AccessDenied* | *"status code: 40"[13]*)
      echo "the bucket refuses the keys, which must allow listing, reading, writing and deleting its files; $keys_advice" ;;
    *NoSuchBucket* | *"directory not found"*)
      echo "the bucket does not exist; create it, or correct backups.copyTo" ;;
    *)
      said=$(printf '%s\n' "$said" | sed -n '/Failed to /,$p' | sed 's/.*Failed to [a-z]*[^:]*: //' | tr -s '\n\t' '  ')
      echo "the bucket cannot be used: ${said% }; check backups.copyTo and the network of this host" ;;
  esac >&2
  return 1
}

report_copy() {
  [ ! -f "$COPY_HOME/since" ] || fact since "$(stat -c %Y "$COPY_HOME/since")"
  [ ! -f "$COPY_HOME/done" ] || fact newest "$(stat -c %Y "$COPY_HOME/done")"
  if systemctl -q is-failed "$COPY_UNIT"; then fact failed "$(last_log_lines "$COPY_UNIT")"; fi
}

# For the node exporter, on a host that has one. Before the first copy, its age counts from when it was set up.
write_copy_metric() {
  [ -d "${COPY_METRIC%/*}" ] || return 0
  if [ -f "$COPY_HOME/done" ]; then note=$COPY_HOME/done; else note=$COPY_HOME/since; fi
  echo "croft_backup_copy_seconds $(stat -c %Y "$note")" >"$COPY_METRIC.new" && mv "$COPY_METRIC.new" "$COPY_METRIC"
}
