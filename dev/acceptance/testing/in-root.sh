#!/usr/bin/env bash
# Usage: in-root.sh ROOT [FOLDER...] -- COMMAND...
#
# Runs a command in the installation at ROOT, on the kernel and the network of this machine. It sees each FOLDER at its own path. Needs root.
set -euo pipefail

# The mounts and the processes end with their namespaces. Under a mere chroot, the simulator could not make a user namespace.
exec unshare --mount --pid --fork --kill-child bash -ec '
  mount --bind "$0" "$0" && cd "$0"
  mount -t proc proc proc
  mount --rbind /dev dev
  mount --rbind /sys sys
  while [[ $1 != -- ]]; do
    mkdir -p ".$1" && mount --bind "$1" ".$1"
    shift
  done
  shift
  pivot_root . mnt && hash -r && umount --lazy /mnt
  "$@" || exit # not by exec, so that this shell reaps the orphans' "$@"
