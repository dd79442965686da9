# Each file in $DIGESTS is named after a generated secret. They outlive a `destroy`, as the volumes do.

# Fact `digests`: "NAME DIGEST" for each.
read_digests() {
  fact digests "$(for file in "$DIGESTS"/*; do [ ! -f "$file" ] || echo "${file##*/} $(cat "$file")"; done)"
}

# Takes the same lines from $secret_digests.
write_digests() {
  set -eu
  printf '%s\n' "$secret_digests" | while read -r name digest; do
    grep -qsxF "$digest" "$DIGESTS/$name" || echo "$digest" | put 0600 "$DIGESTS/$name"
  done
}
