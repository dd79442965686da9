. ../../live/builder.sh
. ../../live/buildkit.sh

# Prints "NAME TAG" for the last deployment of each repository.
read_deployed() {
  on_builder
  [ -d "$BUILDS/history" ] || exit 0
  cd "$BUILDS/history"
  for name in */*; do
    if [ -s "$name" ]; then echo "$name $(head -n 1 "$name")"; fi
  done
}

# `record NAME TAG`: a history has the newest deployment first, and each tag once.
record() {
  history=$BUILDS/history/$1
  mkdir -p "${history%/*}"
  earlier=$(grep -svxF "$2" "$history" || :)
  printf '%s\n' "$2" $earlier | head -n "$KEPT_IMAGES" | put 0600 "$history"
}

# An upgrade that failed is in no history, but a backup may have been made with its image.
remove_old_tags() {
  for old in $(tags_of "$1" | tail -n "+$((KEPT_IMAGES + 1))" | grep -vxF -f "$BUILDS/history/$1"); do
    rm -rf "${repositories:?}/$1/_manifests/tags/$old"
  done
}

remove_other_repositories() {
  for path in "$repositories"/*/* "$BUILDS"/history/*/* "$BUILDS"/work/*/*; do
    parent=${path%/*}
    name=${parent##*/}/${path##*/}
    if [ ! -e "$path" ] || printf '%s\n' "$deployed" | grep -q "^$name "; then continue; fi
    rm -rf "$path"
  done
}

# BuildKit does not know which layers belong to a current image. The allowance keeps those of a project that rests for a while.
remove_old_cache() {
  with_buildkit "" prune --all --keep-duration "${KEPT_CACHE_HOURS}h" --keep-storage "$KEPT_CACHE_MB" >/dev/null
}

# `$deployed` has lines "NAME TAG". Each registry serves one architecture, so it has no index, whose manifests
# `--delete-untagged` would remove.
keep_images() {
  on_builder
  make_folders
  acquire_build_lock
  printf '%s\n' "$deployed" | while read -r name tag; do
    record "$name" "$tag"
    remove_old_tags "$name"
  done
  remove_other_repositories
  remove_old_cache
  [ -d "$repositories" ] || exit 0
  find "$repositories" -mindepth 3 -maxdepth 3 -name _uploads -exec rm -rf {} +
  # Garbage collection fails on a repository whose first push was interrupted.
  for path in "$repositories"/*/*; do
    [ -d "$path/_manifests/tags" ] || rm -rf "$path"
  done
  writing_registry >"$work/.registry.yml"
  docker-registry garbage-collect --delete-untagged "$work/.registry.yml" >/dev/null
}

remove_builds() {
  rm -rf "${BUILDS:?}"
}
