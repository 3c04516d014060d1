#!/usr/bin/env bash
# Usage: arm64-guest.sh FOLDER COMMAND
#
# Runs a command of bash in FOLDER on an emulated arm64 machine, and ends with its status. The guest is Debian 13 with Linux 6.12. It has no
# network, and FOLDER is all that it can change. It sees that as /tmp/shared. The first call needs root, and unpacks the guest into the user's cache.
set -euo pipefail

folder=$(realpath "$1")
command=$2
packages='linux-image-arm64 busybox-static base-files bash dash coreutils findutils grep sed libc-bin mount procps util-linux iproute2
  libstdc++6 python3 etcd-server gcc g++ libc6-dev binutils gdb-minimal default-jdk-headless gcc-x86-64-linux-gnu libc6-dev-amd64-cross'
guest=${XDG_CACHE_HOME:-$HOME/.cache}/ballotproof/arm64-guest-$(cksum <<<"$packages" | cut -d ' ' -f 1)
work=$(mktemp -d)
trap 'rm -rf "$work" "$guest.$$" "$folder/.status.$$"' EXIT

if [[ ! -d $guest ]]; then
  "$(dirname "$0")/../../../.ci/install" qemu-system-arm mmdebstrap kmod cpio xz-utils >&2
  root=$guest.$$
  mkdir -p "$root"
  # No program of the guest can run here, so its packages are only unpacked.
  mmdebstrap --quiet --variant=extract --architectures=arm64 --include="$(xargs <<<"$packages")" trixie "$root" >&2
  ln -sf gcc "$root/usr/bin/cc"
  ln -sf g++ "$root/usr/bin/c++"
  for tool in java javac jar; do ln -sf "../lib/jvm/default-java/bin/$tool" "$root/usr/bin/$tool"; done
  echo '127.0.0.1 localhost' >"$root/etc/hosts"
  echo 'root:x:0:0::/tmp:/bin/sh' >"$root/etc/passwd"
  depmod --basedir "$root" "$(ls "$root/lib/modules")"
  mv -T "$root" "$guest"
fi

kernel=$(ls "$guest/lib/modules")
mkdir -p "$work/initrd/root"
cp "$guest/usr/bin/busybox" "$work/initrd"
{
  echo '#!/busybox sh'
  modprobe --dirname "$guest" --set-version "$kernel" --show-depends --all virtio_pci 9pnet_virtio 9p overlay |
    awk '$1 == "insmod" && !seen[$2]++ { print $2 }' |
    while read -r module; do
      name=$(basename "$module" .xz)
      xz --decompress --stdout --force "$module" >"$work/initrd/$name"
      echo "/busybox insmod /$name"
    done
  cat <<'END'
mount() { /busybox mkdir -p "/root$3" && /busybox mount -t "$1" "$2" "/root$3" -o "${4:-rw}"; }
options=trans=virtio,msize=524288,cache=loose
mount 9p guest / ro,$options
mount proc proc /proc
mount sysfs sys /sys
mount devtmpfs dev /dev
mount devpts pts /dev/pts
for path in /tmp /run /var/tmp /dev/shm; do mount tmpfs memory $path; done
mount 9p shared /tmp/shared $options
/busybox ln -s /proc/self/fd /root/dev/fd
/busybox ip link set lo up
/busybox cp /busybox /command /root/run
# A process in a mere chroot could not make a user namespace.
exec /busybox switch_root /root /bin/bash /run/command
END
} >"$work/initrd/init"
chmod +x "$work/initrd/init"
printf 'cd /tmp/shared && env -i HOME=/tmp PATH=/usr/bin:/usr/sbin bash -c %q </dev/null 2>&1 | cat; echo "${PIPESTATUS[0]}" >%q; sync; /run/busybox poweroff -f\n' \
  "$command" ".status.$$" >"$work/initrd/command"
(cd "$work/initrd" && find . | cpio --create --format newc --quiet) >"$work/initrd.cpio"

# With -icount the guest's clock follows its instructions, so the time limits of tests hold on a slow machine.
qemu-system-aarch64 -machine virt -cpu neoverse-n1 -icount shift=0 -m 4G -nodefaults -nic none -display none -serial stdio -no-reboot \
  -kernel "$guest/boot/vmlinuz-$kernel" -initrd "$work/initrd.cpio" -append 'console=ttyAMA0 quiet loglevel=0 panic=-1 mitigations=off' \
  -virtfs "local,mount_tag=guest,path=$guest,readonly=on,security_model=none,multidevs=remap" \
  -virtfs "local,mount_tag=shared,path=${folder//,/,,},security_model=none,multidevs=remap" </dev/null | sed --unbuffered 's/\r$//'
exit "$(cat "$folder/.status.$$" || echo 255)"
