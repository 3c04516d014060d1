import { spawnSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { helperProgram } from '#foundation';
import { controllerVariable } from '../injectors/controller-variable.ts';

const own = ['--mount', '--pid', '--net', '--uts', '--ipc', '--fork', '--kill-child', '--mount-proc'];
const ofUser = ['--user', '--map-root-user', ...own];
const isMoved = process.env[controllerVariable] !== undefined;
/**
 * Root needs no namespace of users, and would lose its access to the files of others in one. A command that has moved into a container
 * has the capabilities to do without one, if the kernel permits none.
 */
const choices = process.getuid?.() === 0 ? [own, ofUser] : [ofUser, ...(isMoved ? [own] : [])];

/** A command may have moved because the user's PATH has no `unshare` that works. */
export const unshare: string =
  isMoved && existsSync('/usr/bin/unshare') ? '/usr/bin/unshare' : helperProgram('unshare');

type Found = Readonly<{ options: readonly string[] }> | Readonly<{ missing: string }>;

let found: Found | undefined;

/** The options with which `unshare` makes the namespaces of a simulation here; or why it cannot, with the remedy. */
export function namespaces(): Found {
  found ??= find();
  return found;
}

function find(): Found {
  let complaint = '';
  for (const options of choices) {
    const probe = ['/bin/sh', '-c', 'echo 99 >/proc/sys/kernel/ns_last_pid'];
    const { status, stderr, error } = spawnSync(unshare, [...options, ...probe], {
      encoding: 'utf8',
      timeout: 20_000,
    });
    if (status === 0) return { options };
    if (error !== undefined) return { missing: `it needs the program unshare (${error.message}); install util-linux` };
    complaint = stderr.trim().split('\n')[0] ?? '';
  }
  const remedy =
    'On Ubuntu, run "sudo sysctl kernel.apparmor_restrict_unprivileged_userns=0"; a container needs --privileged';
  return { missing: `it needs namespaces of its own, and this user may not make them (${complaint}). ${remedy}` };
}
