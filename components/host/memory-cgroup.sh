has_memory_cgroup() { grep -qw memory /sys/fs/cgroup/cgroup.controllers 2>/dev/null || [ -d /sys/fs/cgroup/memory ]; }

# The file with the kernel command line of a Raspberry Pi. Where it has moved, the old one may contain only a note about that.
command_line_file() {
  for file in /boot/firmware/current/cmdline.txt /boot/firmware/cmdline.txt /boot/cmdline.txt; do
    if [ -f "$file" ]; then
      echo "$file"
      return
    fi
  done
}
