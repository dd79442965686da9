network_state() {
  ip -o link show up | awk '{ sub(/[@:].*/, "", $2); for (i = 3; i < NF; i++) if ($i == "mtu") print "link", $2, $(i + 1) }'
  ip -o address show | awk '$3 ~ /^inet/ { print "address", $2, $4 }'
  for family in -4 -6; do
    ip -o $family route show table main |
      sed "s/^/route $family /; s/ expires [0-9]*sec//; s/ *\(linkdown\|dead\) *$//; s/ *$//"
  done
}
boot_unit=/etc/systemd/system/croft-guard.service boot_wants=/etc/systemd/system/sysinit.target.wants
enable_boot() {
  cat >"$boot_unit" <<EOF
[Unit]
Description=Croft: put back what nobody has confirmed
DefaultDependencies=no
RequiresMountsFor=$STORE /etc
After=local-fs.target
Wants=network-pre.target
Before=network-pre.target sysinit.target $guard_units
ConditionPathExists=$STORE/armed
[Service]
Type=oneshot
ExecStart=/bin/sh $STORE/revert boot
EOF
  chmod 0644 "$boot_unit"
  mkdir -p "$boot_wants"
  ln -sf "../${boot_unit##*/}" "$boot_wants/"
  sync "$boot_unit" "$boot_wants"
}
disable_boot() {
  rm -f "$boot_wants/${boot_unit##*/}" "$boot_unit"
  sync "$boot_wants"
}
