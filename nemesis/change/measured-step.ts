import { counted } from '#foundation';
import type { QuorumPhase, QuorumSystem } from '#quorums';

/** Whether some nodes alone have got through one phase. */
export type QuorumProbe = Readonly<{
  phase: QuorumPhase;
  nodes: readonly string[];
  /** What the stated quorums say of these nodes. */
  isQuorum: boolean;
  hasWorked: boolean;
  /** Whether no correct protocol behaves otherwise. If not, only a fresh cluster with the same quorums shows what these nodes should do. */
  isCertain: boolean;
  /** The time for which they had been alone when they went on. Absent: it needed no long outage. */
  afterMs?: number;
}>;

/** What a cluster has shown after one step of a change. */
export type MeasuredStep = Readonly<{
  /** The quorums after the step, and the number of nodes that vote in them. */
  quorums: QuorumSystem;
  voters: number;
  isBack: boolean;
  probes: readonly QuorumProbe[];
  /** The time for which too few nodes were watched, at least. Absent: it is not known. */
  watchedMs?: number;
  /** Whether a node began to answer reads in a long outage (default: false). */
  hasLateRead?: boolean;
  /** The keys from before the step that were due. `read`: with a value. `lost`: without one. The rest got no answer. */
  oldKeys: Readonly<Record<'due' | 'read' | 'lost', number>>;
  /** Why the step has not come to its end. `isOutage`: the nodes did not start, or took no write although all were up. Absent: it has. */
  failure?: Readonly<{ sentence: string; isOutage: boolean }>;
}>;

/** The probes that contradict the stated quorums. Those in which too few nodes were enough come first. Pure. */
export function contradictionsIn({ probes }: Pick<MeasuredStep, 'probes'>): readonly QuorumProbe[] {
  return probes
    .filter(({ isQuorum, hasWorked }) => isQuorum !== hasWorked)
    .toSorted((one, other) => Number(other.hasWorked) - Number(one.hasWorked));
}

/** Whether too few nodes went on after a long outage. Pure. */
export function hasGivenUpQuorum({ probes, hasLateRead = false }: MeasuredStep): boolean {
  return hasLateRead || probes.some(({ afterMs }) => afterMs !== undefined);
}

const phaseNames: Readonly<Record<QuorumPhase, string>> = { phase1: 'phase-1', classic: 'classic', fast: 'fast' };
const deeds: Readonly<Record<QuorumPhase, readonly [done: string, missed: string]>> = {
  phase1: ['were enough for a new round', 'were not enough for a new round'],
  classic: ['were enough for a write', 'were not enough for a write'],
  fast: ['were enough for a fast write', 'took no fast write'],
};

/** For example `n1, n2, n3 were enough for a new round, although they are no phase-1 quorum`. Pure. */
export function probeText({ phase, nodes, isQuorum, hasWorked, afterMs }: QuorumProbe): string {
  const deed = deeds[phase][hasWorked ? 0 : 1].replace(/^were/, nodes.length === 1 ? 'was' : 'were');
  const are = nodes.length === 1 ? 'it is' : 'they are';
  const when = afterMs === undefined ? '' : ` after ${Math.round(afterMs / 1000)} s alone`;
  return `${nodes.join(', ')} ${deed}${when}, although ${are} ${isQuorum ? 'a' : 'no'} ${phaseNames[phase]} quorum`;
}

/** How many nodes a phase needs, as far as the probes show. Null: they do not show that limit. */
export type MeasuredSize = Readonly<Record<'least' | 'most', number | null>>;

/** Only for quorums by size. Nodes that only propose are not counted. Pure. */
export function measuredSize(step: MeasuredStep, phase: QuorumPhase): MeasuredSize {
  const sizes = (hasWorked: boolean): readonly number[] =>
    step.probes.flatMap((probe) => (probe.phase === phase && probe.hasWorked === hasWorked ? probe.nodes.length : []));
  const [refused, served] = [sizes(false), sizes(true)];
  const least = refused.length === 0 ? null : Math.max(...refused) + 1;
  const most = served.length === 0 ? (least === step.voters ? least : null) : Math.min(...served);
  return { least: most === 1 ? 1 : least, most };
}

const letters: Readonly<Record<QuorumPhase, string>> = { phase1: 'L', classic: 'R', fast: 'F' };

/** What the probes have measured, such as `L=4, R at least 2`. Empty: nothing. Pure. */
export function sizesText(step: MeasuredStep): string {
  const phases = (['phase1', 'classic', 'fast'] as const).filter((one) =>
    step.probes.some(({ phase }) => phase === one),
  );
  if (step.quorums.kind !== 'cardinality') {
    const [served, refused] = [true, false].map((wanted) =>
      step.probes.filter(({ hasWorked }) => hasWorked === wanted),
    );
    return phases.length === 0
      ? ''
      : `${counted(served?.length ?? 0, 'smallest quorum')} worked, and ${counted(refused?.length ?? 0, 'smaller set')} did not`;
  }
  return phases
    .map((phase) => {
      const { least, most } = measuredSize(step, phase);
      if (least === most) return `${letters[phase]}=${least}`;
      if (least === null) return `${letters[phase]} at most ${most}`;
      if (most !== null && most < least) return `${letters[phase]} varied between ${most} and ${least}`;
      return most === null ? `${letters[phase]} at least ${least}` : `${letters[phase]} from ${least} to ${most}`;
    })
    .join(', ');
}

/** What speaks against the step in any protocol, as a part of a sentence. Null: nothing. Pure. */
export function stepObjection(step: MeasuredStep): string | null {
  const certain = contradictionsIn(step).find(({ isCertain }) => isCertain);
  if (certain !== undefined) return probeText(certain);
  const { due, read } = step.oldKeys;
  return step.failure?.sentence ?? (read < due ? `only ${read} of ${due} old keys were read` : null);
}
