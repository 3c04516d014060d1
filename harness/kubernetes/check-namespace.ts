import { UsageError } from '#foundation';
import { findEngine, isEngine } from '../environments/docker/engine.ts';
import type { Requirement } from '../trial/check-machine.ts';
import type { ClusterPlace } from './kubectl.ts';
import { capabilityRefusal, openNamespace, podRefusal } from './rights.ts';
import { simulatorRefusal } from './worker-pool.ts';

/** Finds out what a namespace permits. Creates nothing. @throws UsageError if nothing can run there */
export async function checkNamespace(
  place: ClusterPlace,
  say: (line: string) => void,
): Promise<readonly Requirement[]> {
  const kubectl = await openNamespace(place, say);
  const refusal = await podRefusal(kubectl);
  if (refusal !== null) throw new UsageError(`${refusal}.`);
  const engine = await findEngine();
  const permitted = (what: string, why: string | null): Requirement =>
    why === null
      ? { what, state: 'ok', detail: 'the namespace accepts such pods' }
      : { what, state: 'absent', detail: why };
  return [
    { what: 'rights', state: 'ok', detail: 'your account has all rights of the Role' },
    isEngine(engine)
      ? { what: 'container engine', state: 'ok', detail: `${engine.version}, which builds the images` }
      : { what: 'container engine', state: 'missing', detail: `${engine.reason}. ${engine.remedy}` },
    permitted('kills, pauses and actions', null),
    permitted('partitions', await capabilityRefusal(kubectl, 'NET_ADMIN')),
    permitted('simulations in workers', await simulatorRefusal(kubectl)),
  ];
}
