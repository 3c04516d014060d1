import { seededRng, UsageError } from '#foundation';
import type { ClockMode } from '#interfaces';
import {
  clockModeFor,
  type FaultNames,
  FaultPlanError,
  needsOf,
  parseFaultSpecs,
  partsOf,
  planSchedule,
} from '#nemesis';
import { requireCapabilities } from './capabilities.ts';
import type { RunPlan } from './run-plan.ts';
import type { SystemPlan } from './tested-system.ts';

export type FaultRequest = Pick<RunPlan, 'seed' | 'timeLimitMs' | 'nemesisIntervalMs'> &
  Readonly<{ zones: NonNullable<FaultNames['zones']>; askedClock: ClockMode | null }>;

/** Draws the schedule of the faults that `--nemesis` names. @throws UsageError */
export function planFaults(
  text: string,
  system: SystemPlan<unknown>,
  { zones, timeLimitMs, nemesisIntervalMs: intervalMs, askedClock, seed }: FaultRequest,
): Pick<RunPlan, 'clock' | 'faultKinds' | 'schedule'> {
  const { nodes, quorums, can, customFaults = {}, changeableQuorums = null, seeksStaleReads = false } = system;
  try {
    const specs = parseFaultSpecs(text, nodes, { customFaults: Object.keys(customFaults), zones });
    for (const spec of specs.flatMap(partsOf)) {
      requireCapabilities(system, needsOf(spec), `--nemesis ${spec.text}`);
      const objection = spec.kind === 'own' ? (customFaults[spec.name] ?? null) : null;
      if (objection !== null) throw new FaultPlanError(`"${spec.text}": ${objection}.`);
    }
    const clock = clockModeFor(specs.flatMap(partsOf), askedClock);
    if (clock === 'rate') requireCapabilities(system, ['clock-rate'], '--nemesis clock:rate');
    const schedule = planSchedule({
      nodes,
      quorums,
      changeable: changeableQuorums,
      rollingTarget: system.rollingTarget ?? null,
      traits: { ...(!can.has('rounds') && { hidesRounds: true }), ...(!can.has('persistence') && { losesData: true }) },
      isolatesFirst: seeksStaleReads,
      hasLeader: can.has('leader'),
      timeLimitMs,
      specs,
      intervalMs,
      clockMode: clock,
      rng: seededRng(seed).fork('schedule'),
    });
    return { clock, faultKinds: [...new Set(specs.map(({ kind }) => kind))], schedule };
  } catch (error) {
    if (error instanceof FaultPlanError) throw new UsageError(`--nemesis: ${error.message}`); // contains the cause
    throw error;
  }
}
