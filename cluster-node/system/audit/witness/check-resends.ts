import { type Call, seenCommand } from './calls.ts';
import type { NodeTraffic } from './seen-traffic.ts';

/** With fewer expected repetitions, chance could explain their absence. */
const expectedMin = 20;
/** Half of the resends follow immediately. The other half is sent only if there is no response. */
const atOnceFraction = 0.5;
const seenFractionMin = 0.25;

/**
 * Whether the nodes got as many operations more than once as planned. Operations that no node recorded do not count: a node may have lost
 * what it recorded.
 */
export function checkResends(
  calls: ReadonlyMap<string, Call>,
  nodes: readonly NodeTraffic[],
  resendFraction: number,
): readonly string[] {
  const moving = movingProcesses(calls.values());
  const arrivals = arrivalsByName(nodes);
  const candidates = [...calls.values()].filter(
    ({ name, invoke, end }) =>
      invoke.final !== true && end?.type === 'ok' && !moving.has(invoke.process) && arrivals.has(name),
  );
  const expected = candidates.length * resendFraction * atOnceFraction;
  const repeated = candidates.filter(({ name }) => (arrivals.get(name) ?? 0) > 1).length;
  return expected < expectedMin || repeated >= expected * seenFractionMin
    ? []
    : [
        `${Math.round(resendFraction * 100)} % of the operations should have been sent more than once, but the nodes got only ${repeated} of ${candidates.length} twice`,
      ];
}

/** How often each command arrived, by its name. */
function arrivalsByName(nodes: readonly NodeTraffic[]): ReadonlyMap<string, number> {
  const arrivals = new Map<string, number>();
  for (const { value } of nodes.flatMap(({ lives }) => lives.flatMap(({ asked }) => asked))) {
    const name = seenCommand(value)?.name ?? '';
    arrivals.set(name, (arrivals.get(name) ?? 0) + 1);
  }
  return arrivals;
}

/** The clients that choose a node for each operation. These operations are sent once. */
function movingProcesses(calls: Iterable<Call>): ReadonlySet<unknown> {
  const homes = new Map<unknown, string | undefined>();
  const moving = new Set<unknown>();
  for (const { invoke } of calls) {
    const { process, node, final } = invoke;
    if (final === true) continue;
    if (homes.has(process) && homes.get(process) !== node) moving.add(process);
    homes.set(process, node);
  }
  return moving;
}
