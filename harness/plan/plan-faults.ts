import { seededRng, UsageError } from '#foundation';
import type { ClockMode } from '#interfaces';
import {
  type ClockBand,
  type CutPort,
  clientNodes,
  clockBand,
  clockModeFor,
  type DenseOptions,
  type FaultNames,
  FaultPlanError,
  faultName,
  isDeclared,
  needsOf,
  parseEpisodes,
  parseFaultSpecs,
  parseWhen,
  partsOf,
  plannedKinds,
  planSchedule,
  scheduleOf,
  type When,
} from '#nemesis';
import { requireCapabilities } from './capabilities.ts';
import { traitsOf } from './environment-traits.ts';
import type { RunPlan } from './run-plan.ts';
import type { SystemPlan } from './tested-system.ts';

export type FaultRequest = Pick<RunPlan, 'seed' | 'timeLimitMs' | 'nemesisIntervalMs' | 'environment'> &
  DenseOptions &
  Readonly<{ zones: NonNullable<FaultNames['zones']>; askedClock: ClockMode | null }> &
  Readonly<{
    /** The band of a run that has further faults (default: these faults get their own). */
    band?: ClockBand | undefined;
  }>;

/** Draws the schedule of the faults that `--nemesis` names. @throws UsageError */
export function planFaults(
  text: string,
  system: SystemPlan<unknown>,
  { zones, timeLimitMs, nemesisIntervalMs: intervalMs, askedClock, band, seed, environment, ...dense }: FaultRequest,
  option: string = '--nemesis',
): Pick<RunPlan, 'clock' | 'faultKinds' | 'schedule' | 'declaredFaults'> {
  const { nodes, roles, quorums, can, customFaults = {}, changeableQuorums = null, seeksStaleReads = false } = system;
  const events = dense.when === undefined ? null : askedEvents(dense.when, system, environment);
  try {
    const specs = parseFaultSpecs(text, nodes, {
      ...(system.rollsBack === true && { usualVariants: { upgrade: 'rollback' } }),
      customFaults: Object.keys(customFaults),
      actions: system.actions ?? {},
      zones,
      roles,
    });
    for (const spec of specs.flatMap(partsOf)) {
      const isPortable = spec.kind === 'own' && system.portableFaults?.includes(spec.name) === true;
      const needs = needsOf(spec).filter((need) => !(isPortable && need === 'shell'));
      requireCapabilities(system, needs, `${option} ${spec.text}`);
      if (spec.kind === 'quorum' && spec.variants?.includes('scenes') === true)
        requireCapabilities(system, ['gate'], `--nemesis ${spec.text}`);
      if (spec.target?.kind === 'link') checkPort(spec.target.port, system);
      const objection = spec.kind === 'own' ? (customFaults[spec.name] ?? null) : null;
      if (objection !== null) throw new FaultPlanError(`"${spec.text}": ${objection}.`);
    }
    const clock = clockModeFor(specs.flatMap(partsOf), askedClock, system.hasOneClockMode);
    const { actions = {}, clockBounds } = system;
    const ofClocks = specs.flatMap(partsOf).filter(({ kind }) => kind === 'clock');
    const clockVariants = ofClocks.flatMap(
      ({ variants }) => variants ?? (clock === 'both' ? ['', 'rate'] : clock === 'rate' ? 'rate' : ''),
    );
    const actionsForPlaces = Object.keys(actions).flatMap((name) =>
      parseFaultSpecs(name, nodes, { actions, roles }).flatMap(partsOf),
    );
    const steps = planSchedule({
      ...(can.has('supervision') && { actionsForPlaces }),
      nodes,
      roles,
      // Without known quorums these only say when the system makes progress, and dense faults assume majorities.
      quorums: events === null || can.has('known-quorums') ? quorums : null,
      changeable: changeableQuorums,
      changeTarget: system.changeTarget ?? null,
      traits: {
        ...(!can.has('rounds') && { hidesRounds: true }),
        ...(!can.has('persistence') && { losesData: true }),
        ...(can.has('power') && { failsPower: true }),
        ...(!can.has('leader') && { isLeaderless: true, lacksGate: !can.has('gate') }),
      },
      ...(system.partitions !== undefined && { partitions: system.partitions }),
      testsClients: system.testsClients === true,
      comparesReplicas: can.has('agreement') && clientNodes({ nodes, roles }).length > 1,
      isolatesFirst: seeksStaleReads,
      hasLeader: can.has('leader'),
      timeLimitMs,
      when: events && { ...events, ...askedEpisodes(dense.episodes, specs.flatMap(partsOf)) },
      specs,
      intervalMs,
      clockMode: clock,
      clockBand: band ?? (clockBounds && clockBand(clockBounds, clockVariants, seededRng(seed).fork('clock band'))),
      rng: seededRng(seed).fork('schedule'),
    });
    const schedule = scheduleOf(steps, dense);
    const certain = steps.filter(({ isInFirstStart }) => isInFirstStart !== true);
    const kinds = events === null ? specs.map(({ kind }) => kind) : plannedKinds(certain);
    const declared = specs.flatMap(partsOf).filter(({ kind }) => isDeclared(kind));
    return { clock, faultKinds: [...new Set(kinds)], declaredFaults: [...new Set(declared.map(faultName))], schedule };
  } catch (error) {
    if (error instanceof FaultPlanError) throw new UsageError(`${option}: ${error.message}`); // contains the cause
    throw error;
  }
}

/** @throws UsageError unless each node that a partition names with this port can have it */
export function checkPort(port: CutPort | undefined, { name, portOf }: SystemPlan<unknown>): void {
  if (port === undefined) return;
  if (portOf === undefined) throw new UsageError(`a partition of ${name} takes no port; leave out ":${port.name}".`);
  for (const node of port.of) portOf(node, port.name);
}

/** @throws UsageError */
function askedEvents(
  text: string,
  { can, testsClients, nodes, roles }: SystemPlan<unknown>,
  environment: string,
): When {
  const unsupervised = 'works only for a definition, with --environment sim';
  const unseen = 'can be seen only in the simulator; use --environment sim';
  try {
    return parseWhen(
      text,
      {
        // Only the built-in node has rounds, and its own simulator has neither files nor logs.
        ...(can.has('rounds') && { rename: unsupervised, 'log-line': unsupervised }),
        ...(!traitsOf(environment).isVirtual && { sync: unseen, rename: unseen, 'log-line': unseen }),
        ...(!can.has('supervision') && { function: unsupervised, answer: unsupervised }),
        ...(testsClients === true && { write: 'cannot be seen in test commands' }),
        ...(!can.has('leader') && { 'leader-change': 'needs "leader" in the definition' }),
      },
      { nodes, roles },
    );
  } catch (error) {
    throw error instanceof FaultPlanError ? new UsageError(`--when: ${error.message}`) : error;
  }
}

/** @throws UsageError */
function askedEpisodes(text: string | undefined, specs: Parameters<typeof parseEpisodes>[1]): Pick<When, 'episodes'> {
  try {
    return text === undefined ? {} : { episodes: parseEpisodes(text, specs) };
  } catch (error) {
    throw error instanceof FaultPlanError ? new UsageError(`--episodes: ${error.message}`) : error;
  }
}
