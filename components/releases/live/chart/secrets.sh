# The $file with the secrets that a chart has generated.

. ../../../../provider/waiting.sh

# A failure other than a missing file must not be taken for one.
print_file() {
  text=$(LC_ALL=C cat "$file" 2>&1) && { printf %s "$text"; return; }
  case $text in *'No such file'*) ;; *) return 1 ;; esac
}

read_secrets() { within 30 print_file; }

# The former content is kept, since older data may need it.
write_secrets() {
  set -eu
  (umask 022 && mkdir -p "${file%/*}")
  [ ! -e "$file" ] || put 0600 "$file.before-$(date +%Y-%m-%dT%H.%M.%S)" <"$file"
  put 0600 "$file"
}
