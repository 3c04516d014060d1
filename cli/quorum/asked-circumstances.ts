import { decimalNumber, UsageError } from '#foundation';
import { readDelayTable } from '#harness/plan';
import { zonesOfRun } from '#nemesis';
import { nodeNames, type QuorumSystem } from '#quorums';
import { type Circumstances, usualCircumstances } from '#quorums/report';
import { askedSystem } from './asked-system.ts';

/** The options for failure probabilities and delays, which determine the cost of quorums. */
export type AskedCircumstances = Readonly<{
  failure?: string;
  zoneFailure?: string;
  latency?: string;
  zones?: string;
  today?: string;
}>;

const probability = { min: 0, max: 1 } as const;

/** @throws UsageError for a wrong probability or delay table, and for --zone-failure without zones */
export function askedCircumstances(
  { failure, zoneFailure, latency, zones, today }: AskedCircumstances,
  systems: readonly QuorumSystem[],
): Circumstances {
  if (zoneFailure !== undefined && !systems.some(({ kind }) => kind === 'zones')) {
    throw new UsageError('--zone-failure needs a system with zones, such as examples/three-zones.json.');
  }
  // Each node of every system has to be in one zone.
  const [asked = null] = zones === undefined ? [] : systems.map((system) => zonesOfRun(zones, nodeNames(system)));
  const known = asked ?? systems.find((system) => system.kind === 'zones')?.zones ?? [];
  return {
    failure: failure === undefined ? usualCircumstances.failure : decimalNumber('--failure', failure, probability),
    zoneFailure: zoneFailure === undefined ? null : decimalNumber('--zone-failure', zoneFailure, probability),
    delays: latency === undefined ? null : readDelayTable(latency, known),
    zones: asked,
    today: today === undefined ? null : todayIn(today, systems),
  };
}

/** @throws UsageError unless it has the same nodes as the other systems */
function todayIn(text: string, systems: readonly QuorumSystem[]): QuorumSystem {
  const today = askedSystem(text, {});
  const names = nodeNames(today).join();
  if (systems.every((system) => nodeNames(system).join() === names)) return today;
  throw new UsageError(`--today ${text}: it has different nodes.`);
}
