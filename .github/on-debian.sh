#!/usr/bin/env bash
# Runs its argument as root in a copy of the checkout, in a virtual machine with Debian 13's cloud image and swap. GitHub's
# runners have Ubuntu, which the lab refuses. The machine gets the runner's Node.js and Go.
# shellcheck shell=bash
set -euo pipefail
checkout=$PWD
cd "$RUNNER_TEMP"

sudo apt-get update -q
sudo apt-get install -qy --no-install-recommends cloud-image-utils qemu-system-x86 qemu-utils

# The variant `generic` has the kernel of an ordinary installation.
images=https://cloud.debian.org/images/cloud/trixie/latest
image=debian-13-generic-amd64.qcow2
curl -fsSL --retry 3 --remote-name-all "$images/$image" "$images/SHA512SUMS"
sha512sum --check --ignore-missing SHA512SUMS
qemu-img resize "$image" 60G

ssh-keygen -q -t ed25519 -N '' -f key
cat >user-data <<END
#cloud-config
disable_root: false
ssh_authorized_keys: ["$(cat key.pub)"]
swap: { filename: /swapfile, size: 1G }
packages: [git]
END
cloud-localds seed.img user-data
# The runners of private repositories have 8 GB, and those of public ones 16.
mebibytes=$(awk '$1 == "MemTotal:" { print int($2 / 1024 * 3 / 4) }' /proc/meminfo)
sudo qemu-system-x86_64 -enable-kvm -cpu host -smp "$(nproc)" -m "$mebibytes" -display none -daemonize \
  -drive "file=$image,if=virtio" -drive file=seed.img,if=virtio,format=raw \
  -nic user,model=virtio-net-pci,hostfwd=tcp:127.0.0.1:2222-:22

in_machine() {
  ssh -i key -p 2222 -o StrictHostKeyChecking=accept-new -o UserKnownHostsFile=known_hosts -o ConnectTimeout=5 \
    root@127.0.0.1 "$@"
}
for _ in $(seq 60); do
  in_machine true && break
  sleep 5
done
# Exit code 2 means that it has finished with warnings.
in_machine 'cloud-init status --wait || [ $? = 2 ]'

copy() { tar -cC "$1" . | in_machine "mkdir -p $2 && tar -x --no-same-owner -C $2"; }
copy "$(dirname "$(readlink -f "$(command -v node)")")/.." /opt/node
copy "$(go env GOROOT)" /usr/local/go
copy "$checkout" croft
in_machine "export PATH=/opt/node/bin:/usr/local/go/bin:\$PATH; cd croft && bash -euo pipefail -c ${1@Q}"
