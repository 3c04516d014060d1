import { dirname, join } from 'node:path';
import type Docker from 'dockerode';
import { cachePath, madeFolder } from '#foundation';
import { ffiFolder } from '#simulator/tracer/availability';
import type { Engine } from '../engine.ts';
import { fetchedPackage, koffiPackage } from '../linux-package.ts';

/** On a Mac, the user's folders ignore the case of names, which would damage an unpacked image. So this volume has them. */
export const rootsVolume = 'ballotproof-roots';

/**
 * With `sys_admin`, a user may make a user namespace even where AppArmor forbids it. With the others, the supervisor also works
 * where the kernel permits none at all.
 */
const capabilities = 'sys_admin sys_chroot sys_ptrace net_admin net_bind_service dac_override';

/** The container of a controller, changed so that it can simulate. @throws UsageError if koffi cannot be downloaded */
export async function simulatingContainer(
  engine: Pick<Engine, 'architecture' | 'isInVirtualMachine'>,
  usual: Docker.ContainerCreateOptions,
  { announce, signal }: Readonly<{ announce(line: string): void; signal: AbortSignal }>,
): Promise<Docker.ContainerCreateOptions> {
  const { User = '0:0', Entrypoint = [], HostConfig = {} } = usual;
  const mounts = [...(HostConfig.Mounts ?? [])];
  if (engine.isInVirtualMachine || ffiFolder() === null) {
    const koffi = koffiPackage(engine.architecture);
    const Source = await fetchedPackage(koffi, announce, signal);
    // Node looks there last, from every folder. NODE_PATH would reach the nodes, and change their runs.
    mounts.push({ Type: 'bind', Source, Target: join('/node_modules', koffi.name), ReadOnly: true });
  }
  if (engine.isInVirtualMachine) {
    const roots = cachePath('roots');
    await madeFolder(dirname(roots));
    mounts.push({ Type: 'volume', Source: rootsVolume, Target: await madeFolder(roots) });
  }
  return {
    ...usual,
    User: '0:0',
    Entrypoint: [...asUser(User, HostConfig.GroupAdd ?? []), Entrypoint].flat(),
    // These are the parts of `Privileged` that the supervisor needs. It needs no devices, and not every engine has all capabilities.
    HostConfig: {
      ...HostConfig,
      Mounts: mounts,
      CapAdd: capabilities.toUpperCase().split(' '),
      SecurityOpt: ['label=disable', 'seccomp=unconfined', 'apparmor=unconfined'],
      MaskedPaths: [],
      ReadonlyPaths: [],
    },
  };
}

/** The words that start a program as `user` (`ID:GROUP`) with the capabilities. The engine gives those only to root. */
export function asUser(user: string, groups: readonly string[]): readonly string[] {
  const [id, group] = user.split(':');
  if (id === '0') return [];
  const kept = capabilities.replaceAll(/\w+/g, '+$&').replaceAll(' ', ',');
  const ofGroups = groups.length === 0 ? '--clear-groups' : `--groups=${groups.join()}`;
  return ['setpriv', `--reuid=${id}`, `--regid=${group}`, ofGroups, `--inh-caps=${kept}`, `--ambient-caps=${kept}`];
}
