# Reads a backup of the state for the workstation, which verifies it. Until then, nothing in it is trusted.

. ./failures.sh

# `print_state READER` prints $archive of $repository as a compressed tar archive in Base64.
print_state() {
  "$1" export-tar "$repository::$archive" "$PWD/archive.tar.gz" && base64 <archive.tar.gz
}

# Sets $repository to the one in the bucket's state.tar. Whoever has the bucket's keys can have written that file, so it gets an
# empty folder, apart from the passphrase and from Borg's home.
unpack_copied_state() {
  if tar -tvf state.tar | grep -q '^[^d-]'; then
    echo "it has links or devices, so Croft has not written it; --at takes an earlier state" >&2
    return 1
  fi
  repository=$PWD/unpacked/repository
  mkdir unpacked && tar -xf state.tar --no-same-owner --no-same-permissions -C unpacked repository
}
