# The probe of the health check.

# Facts `inactive`: those of $units that are not running; `failed`: other enabled services that have failed or keep restarting;
# `rebooting`; `pod_network`; and `addresses`, the host's IP addresses.
report_services() {
  for unit in $units; do systemctl --quiet is-active "$unit" || echo "$unit"; done | factf inactive
  systemctl list-units --type=service --state=failed,activating --plain --no-legend | while read -r unit _; do
    [ ! -h "/etc/systemd/system/multi-user.target.wants/$unit" ] || echo "$unit"
  done | factf failed
  [ ! -e "$REBOOT_SCRIPT" ] || fact rebooting yes
  # After a quick reboot, the cluster still has the node's old status. flannel writes this file after each boot.
  [ ! -e "$SUBNET_FILE" ] || fact pod_network up
  fact addresses "$(ip -o address show scope global)"
}
