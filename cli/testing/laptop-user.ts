import { statSync } from 'node:fs';

/** The id of the user `nobody`, and of its group. */
export const nobody = 65_534;

/**
 * Words before a command that take away the right to create user namespaces, because the kernel gives none to a process under `chroot`.
 * Its new root is a copy of the old one in a private mount namespace, so the machine is not changed. They need root.
 */
export const withoutUserNamespaces: readonly string[] = [
  'unshare',
  '--mount',
  '--propagation=slave',
  'sh',
  '-c',
  'mount --rbind / /mnt && exec chroot /mnt env -C "$PWD" "$@"',
  'sh',
];

/** Words before a command that run it as `nobody`, who may use the Docker engine. They need root. */
export function asNobody(): readonly string[] {
  const gid = statSync('/var/run/docker.sock', { throwIfNoEntry: false })?.gid ?? nobody;
  return ['setpriv', `--reuid=${nobody}`, `--regid=${nobody}`, `--groups=${gid}`];
}
