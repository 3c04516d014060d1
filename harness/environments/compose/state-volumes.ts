import { existsSync, readdirSync } from 'node:fs';
import { orElse } from '#foundation';
import type { ComposeFile } from './compose-file.ts';
import { type Mount, mountOf } from './mounts.ts';

/** These differ between machines, and a simulation has its own. */
export const ofMachine: RegExp = /^\/(?:proc|sys|dev)(?:\/|$)|^\/etc\/(?:localtime|timezone|machine-id)$/;

/**
 * The volumes in which a service keeps its state: it can write to them, no other service has them, and they begin without files of this
 * machine.
 */
export function stateVolumes({ services }: ComposeFile, name: string): readonly Mount[] {
  const others = Object.entries(services).flatMap(([other, { volumes = [] }]) =>
    other === name ? [] : volumes.map(mountOf),
  );
  return (services[name]?.volumes ?? []).map(mountOf).filter(({ type, source, read_only: isReadOnly }) => {
    if (isReadOnly === true || (source !== undefined && others.some((other) => other.source === source))) return false;
    if (type !== 'bind' || source === undefined) return type === 'volume';
    return (
      !ofMachine.test(source) &&
      (!existsSync(source) || orElse(() => readdirSync(source).every((entry) => entry.startsWith('.')), false))
    );
  });
}
