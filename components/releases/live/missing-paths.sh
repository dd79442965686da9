# For each of `$paths` that does not exist, a fact `missing:NUMBER` with its first missing part, and the names beside that. A share whose server is
# down proves nothing.
report_missing_paths() {
  count=0
  printf '%s\n' "$paths" | while IFS= read -r path; do
    count=$((count + 1))
    found=$(timeout -s KILL 5 sh -c '
      [ ! -e "$0" ] || exit 1
      part=$0
      while [ ! -e "${part%/*}/" ]; do part=${part%/*}; done
      printf "%s\n" "$part"
      ls -A "${part%/*}/" 2>/dev/null | head -n 1000' "$path") || continue
    fact "missing:$count" "$found"
  done
}
