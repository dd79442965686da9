# The note of a command that is writing to the volumes of $release.

read_note() { [ ! -s "$NOTES/$release" ] || fact note "$(cat "$NOTES/$release")"; }

write_note() {
  set -eu
  mkdir -p "$NOTES"
  printf '%s\n' "$note" >"$NOTES/.$release"
  sync "$NOTES/.$release"
  mv -T "$NOTES/.$release" "$NOTES/$release"
  sync "$NOTES"
}

remove_note() { rm -f "$NOTES/$release"; }
