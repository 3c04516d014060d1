/** The absences with which a run begins. Each keeps a node away for longer than a failover may take. They come before the time limit begins. */

import { oneOf, UsageError } from '#foundation';
import {
  type AbsenceKind,
  absenceKinds,
  atStakeMs,
  type FaultStep,
  leaderNodes,
  replaceableNodes,
  timesOf,
} from '#nemesis';
import { bundledWorkload } from '#workloads';
import { traitsOf } from './environment-traits.ts';
import { planFaults } from './plan-faults.ts';
import type { SystemPlan } from './tested-system.ts';

export type Absences = Readonly<{ kinds: readonly AbsenceKind[]; steps: readonly FaultStep[]; lengthMs: number }>;

/** An absence also has time for its injection, and for the writes after the promised time. */
const marginMs = 2000;
const restMs = 5000;
/** The most time that absences get unless the user asks for them. */
const affordableMs = { real: 240_000, simulated: 600_000 } as const;

/** The windows for the kinds of fault in `--failover`. Each kind hits the leader, or else each node that may lead. @throws UsageError */
export function planFailover(text: string, system: SystemPlan<unknown>, environment: string): Absences {
  const kinds = [...new Set(text.split(',').map((word) => oneOf('--failover', word.trim(), absenceKinds)))];
  const targets = targetsIn(system);
  if (targets.length === 0)
    throw new UsageError(
      `--failover: ${system.name} cannot spare a node. State "needs" in a definition with several nodes.`,
    );
  const { failover, recovery } = timesOf({ times: system.promised });
  const healAfterMs = atStakeMs(failover) + marginMs;
  // A node that may still recover from the last absence excuses a slow failover. So it gets its stated time, unless that takes long.
  const rests = kinds.length * targets.length - 1;
  const isRested = recovery.isStated && rests * (healAfterMs + recovery.ms) <= affordableIn(environment) / 2;
  const everyMs = healAfterMs + Math.max(restMs, isRested ? recovery.ms : 0);
  const request = {
    seed: 0,
    timeLimitMs: everyMs,
    nemesisIntervalMs: everyMs,
    environment,
    zones: [],
    askedClock: null,
  };
  const steps = kinds
    .flatMap((kind) => targets.map((target) => `${kind === 'partition' ? 'partition:isolate' : kind}@${target}`))
    .flatMap((entry): readonly FaultStep[] => planFaults(entry, system, request, '--failover').schedule.steps)
    .map(({ plan }, at) => ({ atMs: at * everyMs, healAfterMs, plan }));
  return { kinds, steps, lengthMs: rests * everyMs + healAfterMs + restMs };
}

/** `among`: the kinds of fault that the run may have. `without`: as in `HuntOffer`. `withinMs`: a further limit (default: none). */
type Room = Readonly<{
  among: readonly string[];
  without: readonly string[];
  workload: string;
  environment: string;
  withinMs?: number;
}>;

/** The absences that a run has without being asked. Null: the system promises no failover, or the run has no way or no time to test it. */
export function usualAbsences(system: SystemPlan<unknown>, room: Room): Absences | null {
  const { among, without, workload, environment, withinMs = Number.POSITIVE_INFINITY } = room;
  if (system.promised === undefined || !workload.split(',').some(showsOutages)) return null;
  const planned = (kinds: readonly AbsenceKind[]): Absences | null => {
    try {
      return planFailover(kinds.join(), system, environment);
    } catch (error) {
      if (error instanceof UsageError) return null;
      throw error;
    }
  };
  const possible = absenceKinds.filter(
    (kind) =>
      among.includes(kind) && !without.includes(kind) && !without.includes(`${kind}:isolate`) && planned([kind]),
  );
  const kinds = possible.filter((kind) => kind !== 'pause' || !possible.includes('partition'));
  const mostMs = affordableIn(environment);
  // One absence of the leader is worth any time that the definition states.
  const fits = ({ steps, lengthMs }: Absences): boolean =>
    lengthMs <= withinMs && (steps.length === 1 || lengthMs <= mostMs);
  return [kinds, kinds.slice(0, 1)].flatMap((some) => planned(some) ?? []).find(fits) ?? null;
}

function affordableIn(environment: string): number {
  return affordableMs[traitsOf(environment).isVirtual ? 'simulated' : 'real'];
}

function targetsIn(system: SystemPlan<unknown>): readonly string[] {
  const nodes = replaceableNodes(system, system.quorums);
  return system.can.has('leader') && leaderNodes(system).every((node) => nodes.includes(node)) ? ['leader'] : nodes;
}

/** Clients may wait for a lock, and nobody knows which custom operations write. */
function showsOutages(workload: string): boolean {
  const bundled = bundledWorkload(workload);
  return bundled !== undefined && bundled.holdsLocks !== true;
}
