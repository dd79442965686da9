# Fact `unmounted` or `unwritten`, with the error; neither if root can create a file on $remote and change its owner.
#
# Uses a mount of its own, which does not wait for ever, and has not cached what the NAS allowed before. It is outside the
# script's own folder, which is deleted with all that is in it.
try_export() {
  trial=$(mktemp -d /run/croft-nas.XXXXXX) || exit 1
  if output=$(timeout 60 mount -t nfs -o soft,retry=0,nolock,nosharecache "$remote" "$trial" 2>&1); then
    output=$(write_as_root "$trial" 2>&1) || fact unwritten "$output"
    umount --lazy "$trial"
  else
    fact unmounted "${output:-no answer}"
  fi
  rmdir "$trial"
}

# The user nobody can also create a file in a world-writable folder, but only root can change the file's owner.
write_as_root() {
  file=$(mktemp "$1/.croft.XXXXXX") || return 1
  code=0
  chown 1:1 "$file" || code=1
  rm -f "$file"
  return "$code"
}

# Fact `silent`, or `shut_out` if root is denied the folder of a volume, which is open to root alone.
read_export() {
  if ! timeout -s KILL 15 stat -f "$mount_point/." >/dev/null 2>&1; then
    fact silent yes
    return
  fi
  output=$(timeout -s KILL 15 find "$mount_point/volumes" -mindepth 3 -maxdepth 3 -quit 2>&1)
  case $output in *"Permission denied"*) fact shut_out yes ;; esac
}
