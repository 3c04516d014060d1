import { UsageError } from '#foundation';
import { findEngine, isEngine } from '../docker/engine.ts';
import type { Requirement } from '../requirement.ts';
import type { ClusterAccess, Kubectl } from './kubectl.ts';
import { createNetworkPolicies } from './network-policies.ts';
import { capabilityRefusal, openNamespace, podRefusal } from './rights.ts';
import { simulatorRefusal } from './worker-place.ts';

/** Older servers drop `appArmorProfile` or `backoffLimitPerIndex` in silence. */
const minorMin = 30;

/** Finds out what a namespace permits. Creates nothing. @throws UsageError if nothing can run there */
export async function checkNamespace(
  place: ClusterAccess,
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
    { what: 'rights', state: 'ok', detail: 'your account may run Jobs and pods' },
    await checkVersion(kubectl),
    await checkIsolation(kubectl),
    isEngine(engine)
      ? { what: 'container engine', state: 'ok', detail: `${engine.version}, which builds the images` }
      : { what: 'container engine', state: 'missing', detail: `${engine.reason}. ${engine.remedy}` },
    permitted('kills, pauses and actions', null),
    permitted('partitions', await capabilityRefusal(kubectl, 'NET_ADMIN')),
    permitted('simulations in workers', await simulatorRefusal(kubectl)),
  ];
}

async function checkVersion(kubectl: Kubectl): Promise<Requirement> {
  const printed = await kubectl.run(['get', '--raw', '/version']).catch(() => '');
  const [, version = 'not known', minor = '0'] = /"gitVersion":\s*"(v1\.(\d+)[^"]*)"/.exec(printed) ?? [];
  if (Number(minor) >= minorMin) return { what: 'version', state: 'ok', detail: version };
  return {
    what: 'version',
    state: 'absent',
    detail: `${version}; before 1.${minorMin}, workers may fail or not be replaced`,
  };
}

async function checkIsolation(kubectl: Kubectl): Promise<Requirement> {
  const trial = { name: 'ballotproof-trial', labels: { 'ballotproof/job': 'trial' } };
  const refusal = await createNetworkPolicies(kubectl, trial, { isDryRun: true });
  const detail = 'each command gets NetworkPolicies; not checked: whether the network plug-in enforces them';
  return { what: 'isolation', state: refusal === null ? 'ok' : 'absent', detail: refusal ?? detail };
}
