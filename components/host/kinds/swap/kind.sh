# The kernel lists all swap areas in /proc/swaps. One whose file does not exist here belongs to another root file system
# on the same kernel, and cannot be switched off from here.
areas() {
  tail -n +2 /proc/swaps | while read -r area _; do
    area=$(printf '%b' "$area")
    if [ -e "$area" ]; then printf '%s\n' "$area"; fi
  done
}

# fstab, zram-generator and rpi-swap, of Raspberry Pi OS since Debian 13, enable swap through swap.target;
# dphys-swapfile, of earlier ones, Debian's zram-tools and Ubuntu's zram-config have services of their own.
# rpi-swap also generates a timer, whose service requires its swap unit three hours after each boot.
units() {
  if [ "$(systemctl is-enabled swap.target 2>/dev/null)" != masked ]; then echo swap.target; fi
  case $(systemctl is-enabled rpi-zram-writeback.timer 2>/dev/null) in
    "" | not-found | masked) ;;
    *) echo rpi-zram-writeback.timer ;;
  esac
  for unit in dphys-swapfile.service zramswap.service zram-config.service; do
    case $(systemctl is-enabled "$unit" 2>/dev/null) in enabled*) echo "$unit" ;; esac
  done
}

read_swap() {
  areas | factf areas
  units | factf units
}

disable_swap() {
  set -e
  for unit in $(units); do
    case $unit in
      swap.target) systemctl mask -q "$unit" ;;
      # A generated unit cannot be disabled.
      *.timer) systemctl stop "$unit"; systemctl mask -q "$unit" ;;
      *) systemctl disable -q --now "$unit" ;;
    esac
  done
  areas | while IFS= read -r area; do
    progress "moving $area back into memory"
    swapoff "$area"
  done
}

allow_swap() {
  systemctl unmask -q swap.target rpi-zram-writeback.timer
}
