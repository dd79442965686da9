# What promtool objects to in $content. Nothing before Prometheus is installed.
check_rules() {
  command -v promtool >/dev/null || return 0
  output=$(printf '%s' "$content" | promtool check rules /dev/stdin 2>&1) || fact errors "$output"
}
