# Reads the files at $paths (one per line) with one `stat` and one `sha256sum`, however many there are. $wanted has
# lines of "HASH PATH". Content is sent back only if it differs, has at most 64 KiB, and $shown has its path.
read_files() {
  newline='
'
  set -f
  IFS=$newline
  set -- $paths
  unset IFS
  fact stats "$(stat -c '%F|%U:%G|%u:%g|%a|%n' -- "$@")"
  regular=
  for path in "$@"; do
    if [ -f "$path" ] && [ ! -L "$path" ]; then regular="$regular$path$newline"; fi
  done
  IFS=$newline
  set -- $regular
  unset IFS
  if [ $# -gt 0 ]; then sums=$(sha256sum -- "$@"); else sums=; fi
  fact sums "$sums"
  [ "$sums" != "$wanted" ] || return 0
  printf '%s\n' "$sums" | while IFS= read -r row; do
    path=${row#*  }
    case $newline$wanted$newline in *"$newline$row$newline"*) continue ;; esac
    case $newline$shown$newline in *"$newline$path$newline"*) ;; *) continue ;; esac
    if [ "$(stat -c %s -- "$path")" -le 65536 ]; then factf "content:$path" <"$path"; fi
  done
}

# Writes stdin to $path.
write_file() {
  set -eu
  dir=$(dirname -- "$path")
  mkdir -p -- "$dir"
  candidate "$path"
  trap 'rm -f "$candidate"' EXIT
  cat >"$candidate"
  sum=$(sha256sum <"$candidate")
  [ "${sum%% *}" = "$want" ] || { echo "the content arrived incomplete" >&2; exit 1; }
  chown -- "$owner" "$candidate"
  chmod -- "$mode" "$candidate"
  if [ -n "$checker" ]; then
    export candidate
    if ! output=$(sh -c "$checker" 2>&1); then
      printf 'the checker rejected the new %s: %s\n' "$path" "$output" >&2
      exit 1
    fi
  fi
  sync "$candidate"
  replace "$path"
  sync "$dir"
  # Only some hosts run it, so no Service stands for it.
  if [ "$dir" = /etc/NetworkManager/conf.d ] && systemctl -q is-active NetworkManager; then
    systemctl reload NetworkManager
  fi
}

remove_file() {
  if [ "${path%/*}" = "$ON_REMOVAL" ] && [ -f "$path" ]; then sh "$path" || exit; fi
  rm -f -- "$path"
}
