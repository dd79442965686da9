. ../../../../../provider/waiting.sh

# Fact `large` if $folder has more than $LIMIT_KIBIBYTES outside the folders in $excluded, or too many files to tell.
measure_path() {
  result=$(within "$MEASURE_SECONDS" print_if_large) && [ -z "$result" ] || fact large yes
}

print_if_large() {
  [ -e "$folder" ] || return 0
  printf '%s\n' "$excluded" | du -Dk --exclude-from=- "$folder" 2>/dev/null |
    awk -v limit="$LIMIT_KIBIBYTES" '$1 > limit { print "large"; exit }'
}
