. ../../../../provider/waiting.sh

# Fact `filled`: those of $claims whose folders in $directory have any file. No fact if the directory is unavailable.
read_filled() {
  within 10 test -d "$directory" || return 0
  printf '%s\n' "$claims" | while IFS= read -r claim; do
    # The claim of a chart is a pattern.
    within 10 find "$directory"/$claim/data ! -type d -print -quit | grep -q . || continue
    printf '%s\n' "$claim"
  done | factf filled
}
