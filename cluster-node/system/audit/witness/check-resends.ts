import { type Call, callOf } from './calls.ts';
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
  const arrivals = arrivalCounts(calls, nodes);
  const candidates = [...calls.values()].filter(
    ({ place, invoke, end }) =>
      invoke.final !== true && end?.type === 'ok' && !moving.has(invoke.process) && arrivals[place] !== 0,
  );
  const expected = candidates.length * resendFraction * atOnceFraction;
  const repeated = candidates.filter(({ place }) => (arrivals[place] ?? 0) > 1).length;
  return expected < expectedMin || repeated >= expected * seenFractionMin
    ? []
    : [
        `${Math.round(resendFraction * 100)} % of the operations should have been sent more than once, but the nodes got only ${repeated} of ${candidates.length} twice`,
      ];
}

/** How often the command of each call arrived. */
function arrivalCounts(calls: ReadonlyMap<string, Call>, nodes: readonly NodeTraffic[]): Uint32Array {
  const arrivals = new Uint32Array(calls.size);
  for (const { asked } of nodes.flatMap(({ lives }) => lives)) {
    for (const { value } of asked) {
      const call = callOf(value, calls);
      if (call !== undefined) arrivals[call.place] = (arrivals[call.place] ?? 0) + 1;
    }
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
