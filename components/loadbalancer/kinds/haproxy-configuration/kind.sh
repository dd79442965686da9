. ../../live/assembly.sh

# The package's haproxy.cfg is kept in before.cfg, which delete restores.
apply_configuration() {
  begin_change
  locked
  if [ ! -e "$parts/base.cfg" ] && [ -e "$config" ]; then cp -p "$config" "$parts/before.cfg"; fi
  printf '%s\n' "$strangers" | while IFS= read -r path; do
    if [ -n "$path" ]; then rm -f -- "$path"; fi
  done
  printf '%s' "$text" | change "$parts/base.cfg" "$mode"
}

remove_configuration() {
  begin_change
  locked
  if [ -e "$parts/before.cfg" ]; then mv "$parts/before.cfg" "$config"; else rm -f "$config"; fi
  rm -rf "$parts"
  if systemctl is-active -q haproxy.service; then reload; fi
}
