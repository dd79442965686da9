. ../../../../provider/systemd.sh

# Whether module $1 is loaded or built in. Always true on a kernel without module support.
has() {
  [ ! -e /proc/modules ] || [ -d "/sys/module/$1" ] ||
    tr - _ <"/lib/modules/$(uname -r)/modules.builtin" 2>/dev/null | grep -q "/$1\.ko"
}

# Prints which of $units are masked. A kernel without module support needs none that loads modules.
masked() {
  for unit in $units; do
    case $unit in *modules*) [ -e /proc/modules ] || continue ;; esac
    case $(systemctl is-enabled -- "$unit" 2>/dev/null) in masked*) echo "$unit" ;; esac
  done
}

# Which of $modules (one per line) are not loaded, live values of those $parameters (one per line) that the kernel has,
# the set's two files and their permissions, and which of $units, which apply them at boot, are masked.
#
# The parameters' file had the set's own name before it got one that sorts last. A host keeps such a file until its next
# change, so that a preview shows nothing where nothing is wrong.
read_kernel() {
  for module in $modules; do has "$module" || echo "$module"; done | factf unloaded
  if [ -n "$parameters" ]; then sysctl -e -- $parameters | factf live; fi
  listed=/etc/modules-load.d/$set.conf
  assigned=/etc/sysctl.d/zz-$set.conf
  [ -e "$assigned" ] || assigned=/etc/sysctl.d/$set.conf
  if [ -f "$listed" ]; then factf modules <"$listed"; fi
  if [ -f "$assigned" ]; then factf parameters <"$assigned"; fi
  for file in "$listed" "$assigned"; do
    [ ! -f "$file" ] || rights 0644 "$file" | sed "s|^#|$file|"
  done | factf rights
  masked | factf masked
}

# Fact "without_vxlan": the release of a kernel that has no such module. It would load it by itself when flannel needs
# it. A container does not see the modules that its kernel could load.
check_vxlan() {
  release=$(uname -r)
  known=/lib/modules/$release/modules.dep
  if [ ! -d /sys/module/vxlan ] && [ -e "$known" ] && ! grep -q '/vxlan\.ko' "$known"; then fact without_vxlan "$release"; fi
}

# Writes both files, loads missing modules, even those that modprobe.d replaces by a command, and applies the
# parameters, which arrive on stdin.
apply_kernel() {
  set -eu
  for unit in $(masked); do unmask "$unit"; done
  printf '%s' "$listed" | put 0644 "/etc/modules-load.d/$set.conf"
  for module in $modules; do has "$module" || modprobe --ignore-install -- "$module" >&2; done
  file=/etc/sysctl.d/zz-$set.conf
  put 0644 "$file"
  rm -f -- "/etc/sysctl.d/$set.conf"
  sysctl -q -p "$file" >&2
}

remove_settings() {
  rm -f "/etc/modules-load.d/$set.conf" "/etc/sysctl.d/zz-$set.conf" "/etc/sysctl.d/$set.conf"
}
