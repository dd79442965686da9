# The authorized keys of $user.

keys_file() { echo "$(getent passwd "$user" | cut -d : -f 6)/.ssh/authorized_keys"; }

print_keys() { cat "$(keys_file)" 2>/dev/null || :; }

# Removes the lines that have one of $keys.
remove_keys() {
  set -eu
  file=$(readlink -f "$(keys_file)")
  new=$(mktemp "$file.XXXXXX")
  grep -vF -e "$keys" "$file" >"$new" || [ $? = 1 ]
  chown --reference "$file" "$new"
  chmod --reference "$file" "$new"
  sync "$new"
  mv "$new" "$file"
}
