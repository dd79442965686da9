# The probe of `status`.

# Facts `inactive`: those of $units that are not running; and `variables` of $ups, or the `error` of asking for them.
report_ups() {
  for unit in $units; do systemctl --quiet is-active "$unit" || echo "$unit"; done | factf inactive
  output=$(timeout "$seconds" upsc "$ups" 2>&1)
  code=$?
  if [ "$code" = 0 ]; then fact variables "$output"; else fact error "$output"; fi
  return "$code"
}
