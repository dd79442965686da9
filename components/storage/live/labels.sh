# From Ceph 19 on, BlueStore keeps copies of its label further into the disk $real. wipefs leaves them, and ceph-volume
# treats a disk with any of them as an OSD.
# See BLUESTORE_BDEV_LABEL_OFFSETS in ceph-volume
clear_label_copies() {
  for gibibytes in 1 10 100 1000; do
    block=$((gibibytes * 262144))
    if dd if="$real" bs=4096 skip="$block" count=1 2>/dev/null | head -c 22 | grep -q 'bluestore block device'; then
      dd if=/dev/zero of="$real" bs=4096 seek="$block" count=1 conv=notrunc,fsync status=none || exit
    fi
  done
}
