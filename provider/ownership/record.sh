# Needs no root.
print_record() { cat "$RECORD" 2>/dev/null || :; }

is_set_up() { [ -e "$SET_UP_MARK" ]; }

read_record() {
  fact record "$(print_record)"
  if is_set_up; then fact set_up yes; fi
}

# Replaces the record only if it is still $former, so that of two stacks that find a host free, only one gets it.
write_record() {
  set -eu
  mkdir -p "${RECORD%/*}"
  exec 9<"${RECORD%/*}"
  flock 9
  current=$(print_record)
  if [ "$current" != "$former" ] && [ "$current" != "$record" ]; then
    echo "another run has just recorded itself on this host; run this again" >&2
    exit 1
  fi
  printf '%s\n' "$record" | put 0644 "$RECORD"
}

# Without a record, a host that is still set up would count as that of an older Croft.
release_host() {
  if is_set_up; then printf '%s\n' "$RELEASED" | put 0644 "$RECORD"; else rm -f "$RECORD"; fi
}
