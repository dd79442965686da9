# Text of $source and the key, or no fact if one of them is missing.
read_source() {
  if [ -s "/etc/apt/keyrings/croft-$name.asc" ] && [ -f "/etc/apt/sources.list.d/croft-$name.sources" ]; then
    factf source <"/etc/apt/sources.list.d/croft-$name.sources"
  fi
}

apply_source() {
  set -eu
  key=/etc/apt/keyrings/croft-$name.asc
  mkdir -p "${key%/*}"
  candidate "$key"
  trap 'rm -f "$candidate"' EXIT
  progress "fetching $keys"
  curl --fail --silent --show-error --location --connect-timeout 10 --max-time 60 \
    --retry 4 --retry-delay 1 --retry-connrefused --output "$candidate" "$keys" ||
    { echo "could not download $keys" >&2; exit 1; }
  grep -q '^-----BEGIN PGP PUBLIC KEY BLOCK-----' "$candidate" ||
    { echo "$keys did not return a PGP key" >&2; exit 1; }
  chmod 0644 "$candidate"
  replace "$key"
  printf '%s' "$source" | put 0644 "/etc/apt/sources.list.d/croft-$name.sources"
}

remove_source() {
  rm -f "/etc/apt/sources.list.d/croft-$name.sources" "/etc/apt/keyrings/croft-$name.asc"
}
