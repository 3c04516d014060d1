#!/usr/bin/env bash
# A minimal Debian 12 with only Node, npm and git, on the kernel and the network of this machine. Needs root and debootstrap.
#
#   make ROOT CHECKOUT     install it in the new folder ROOT, with a clone of CHECKOUT in the home of an ordinary user
#   run ROOT COMMAND...    run a command in that clone, as that user
set -euo pipefail
[ $# -ge 3 ] || { sed -n '2,5s/^# \?//p' "$0" >&2; exit 2; }
action=$1 root=$(realpath -m "$2")
shift 2
clone=/home/reader/ballotproof

case $action in
  make)
    keyring=/usr/share/keyrings/debian-archive-keyring.gpg
    unshare --mount debootstrap --variant=minbase --include=git --keyring="$keyring" bookworm "$root"
    # The oldest Node on which a checkout installs, and the npm that comes with it.
    npm install --prefix "$root/opt/node" "node-linux-$(node --print process.arch)@20.19.0" npm@10.8.2
    for program in node npm npx; do ln -s "/opt/node/node_modules/.bin/$program" "$root/usr/local/bin"; done
    # The registry has to be reached as from this machine.
    cp /etc/hosts "$root/etc/hosts"
    if [[ -n ${NODE_EXTRA_CA_CERTS:-} ]]; then cp "$NODE_EXTRA_CA_CERTS" "$root/opt/node/certificates.pem"; fi
    chroot "$root" useradd --create-home --uid 1000 reader
    git clone --quiet --no-local "$1" "$root$clone"
    chown -R 1000:1000 "$root$clone"
    ;;
  run)
    variables=(HOME=/home/reader PATH=/usr/local/bin:/usr/bin:/bin "npm_config_registry=$(npm config get registry)")
    if [[ -f $root/opt/node/certificates.pem ]]; then variables+=(NODE_EXTRA_CA_CERTS=/opt/node/certificates.pem); fi
    for name in http_proxy https_proxy no_proxy; do
      if [[ -v $name ]]; then variables+=("$name=${!name}"); fi
    done
    exec "$(dirname "$0")/in-root.sh" "$root" -- \
      env --ignore-environment --chdir "$clone" "${variables[@]}" setpriv --reuid 1000 --regid 1000 --clear-groups "$@"
    ;;
  *) echo "there is no action \"$action\"; use make or run." >&2; exit 2 ;;
esac
