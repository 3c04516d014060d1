import type { Op } from '#checker';
import type { ClockObservation, FaultKind, WindowFault } from '#interfaces';
import { answeredText, changesMembers, cueTexts, describeFault, isFaultKind, type NemesisEvent } from '#nemesis';

/** One fault window, reconstructed from the history. Times are nanoseconds since the run began. */
export type FaultWindow = Readonly<{
  /** Counted from 1. */
  number: number;
  kind: FaultKind;
  fault: WindowFault | null;
  text: string;
  /** For example `after n1 began a sync`; absent: it waited for no event, or none came. */
  cue?: string;
  outcome: 'effective' | 'not-effective' | 'idle' | 'no-target' | 'failed';
  evidence: string;
  /** Whether it ended before its first probe (default: false). */
  isUnprobed?: boolean;
  /** The nodes that lost their power in its scenes; absent: none. */
  powerless?: readonly string[];
  /** The start of the injection. The fault may have an effect from here on. */
  injectedNs: number;
  /** The time in which the fault was proved to be in force; without a proof, from injection to healing. */
  startNs: number;
  endNs: number;
  /** The clocks at each probe, in order; empty for other kinds of fault. */
  clocks: readonly (readonly ClockObservation[])[];
  /** The end of healing; null: never recorded. */
  healedNs: number | null;
}>;

/** The fault windows of a history, in order. A window that was never healed ends with the history. */
export function faultWindows(ops: readonly Op[]): readonly FaultWindow[] {
  return stepWindows(ops).filter(({ kind }) => kind !== 'quiet');
}

/** The same with the quiet spells. Those are steps of a failure, but no evidence, and they excuse nothing. */
export function stepWindows(ops: readonly Op[]): readonly FaultWindow[] {
  const lastNs = ops.at(-1)?.timeNs ?? 0;
  const byWindow = Map.groupBy(nemesisLines(ops), ({ event }) => event.window);
  const texts = eventTexts(mayOnlyRead(ops));
  return [...byWindow.values()].flatMap((lines) => windowOf(lines, lastNs, texts) ?? []);
}

type EventTexts = Readonly<Record<keyof typeof cueTexts, string>>;

/** If a workload only reads, its reads count as the event `write`. So the word "write" needs a request that has a value. */
export function mayOnlyRead(ops: readonly Op[]): boolean {
  const isRequest = ({ process, type }: Op): boolean => process !== 'nemesis' && type === 'invoke';
  return ops.some(isRequest) && !ops.some((op) => isRequest(op) && op.value !== null);
}

export function eventTexts(onlyReads = false): EventTexts {
  return onlyReads ? { ...cueTexts, write: 'answered a request' } : cueTexts;
}

/** `isUnready`: nothing of the fault is left, but a node does not get ready. */
export type HealingProblem = Readonly<{ sentence: string; isUnready: boolean }>;

/**
 * Faults that the final heal did not undo. `wereReadyLater`: all nodes were ready after the audit. A node may come back and then be unready
 * for a while, as a former primary is while it becomes a standby.
 */
export function healingProblems(
  ops: readonly Op[],
  { wereReadyLater = false }: Readonly<{ wereReadyLater?: boolean }> = {},
): readonly HealingProblem[] {
  const problem = (sentence: string, isUnready = false): HealingProblem => ({ sentence, isUnready });
  return ops.flatMap((op) => {
    const event = nemesisEvent(op);
    if (event?.phase === 'heal-all' && event.error !== undefined) return problem(event.error, event.isUnready);
    if (event?.phase === 'audit' && !event.healed && !(wereReadyLater && event.isUnready === true))
      return problem(`${describeFault(event.fault).text}: ${event.evidence}`, event.isUnready);
    if (event?.phase === 'failed' && (event.step === 'audit' || event.step === 'heal'))
      return problem(`${describeFault(event.fault).text}: ${event.error}`, event.isUnready);
    return [];
  });
}

/** Whether the node was added as a new member and runs, but had not caught up at the final audit. */
export function isStuckMember(ops: readonly Op[], node: string): boolean {
  return ops.some((op) => {
    const event = nemesisEvent(op);
    if (event?.phase !== 'audit' || event.isUnready !== true) return false;
    return partsOfWindow(event).some(
      (fault) => changesMembers(fault) && 'nodes' in fault && fault.nodes.includes(node),
    );
  });
}

/** The faults of a window: several if they overlap. */
export function partsOfWindow({ fault }: Pick<FaultWindow, 'fault'>): readonly WindowFault[] {
  return fault === null ? [] : fault.kind === 'overlap' ? fault.faults : [fault];
}

/** The event of a nemesis line; null for other lines. The recorder wrote it, so it is not validated. */
export function nemesisEvent(op: Op): NemesisEvent | null {
  return op.process === 'nemesis' ? (op.value as NemesisEvent) : null;
}

type WindowEvent = Exclude<Extract<NemesisEvent, { window: number }>, { phase: 'audit' }>;
type Line = Readonly<{ op: Op; event: WindowEvent }>;

function nemesisLines(ops: readonly Op[]): readonly Line[] {
  return ops.flatMap((op) => {
    const event = nemesisEvent(op);
    if (event === null || !('window' in event) || event.phase === 'audit') return [];
    return event.phase === 'failed' && event.step === 'audit' ? [] : [{ op, event }];
  });
}

function windowOf(lines: readonly Line[], lastNs: number, texts: EventTexts): FaultWindow | null {
  const [first] = lines;
  if (first === undefined) return null;
  const number = first.event.window + 1;
  const { f: kind } = first.op;
  if (!isFaultKind(kind)) return null;
  const timeOf = (phase: WindowEvent['phase']): number | null =>
    lines.find(({ event }) => event.phase === phase)?.op.timeNs ?? null;
  if (first.event.phase === 'no-target') {
    const { timeNs } = first.op;
    const evidence = 'there was no leader, so there was no target';
    return {
      number,
      kind,
      fault: null,
      text: `${kind} leader`,
      outcome: 'no-target',
      evidence,
      injectedNs: timeNs,
      startNs: timeNs,
      endNs: timeNs,
      clocks: [],
      healedNs: timeNs,
    };
  }
  // The later stages of a fault are planned again when the next leader is known.
  const staged = lines.map(({ event }) => event).findLast((event) => event.phase === 'stage');
  const { fault: planned } = staged ?? first.event;
  // A fault at a place waits on several nodes, and strikes one.
  const [struck] = lines.flatMap(({ event }) => (event.phase === 'probe' ? (event.struck ?? []) : []));
  const fault = struck !== undefined && 'rules' in planned ? { ...planned, nodes: [struck] } : planned;
  const proof = proofOf(lines);
  return {
    number,
    kind,
    fault,
    text: `${describeFault(fault).text}${leaderText(first.event)}`,
    ...cueOf(first.event, texts),
    ...powerlessIn(lines),
    outcome: proof.outcome,
    evidence: proof.evidence,
    ...(proof.outcome === 'not-effective' && proof.sinceNs === null && { isUnprobed: true }),
    injectedNs: first.op.timeNs,
    startNs: proof.sinceNs ?? first.op.timeNs,
    endNs: timeOf('healing') ?? timeOf('heal') ?? lastNs,
    clocks: lines.flatMap(({ event }) => (event.phase === 'probe' && event.clocks ? [event.clocks] : [])),
    healedNs: timeOf('heal'),
  };
}

function powerlessIn(lines: readonly Line[]): Pick<FaultWindow, 'powerless'> {
  const nodes = lines
    .flatMap(({ event }) => (event.phase === 'scene' ? event.played : []))
    .flatMap(({ scene, steps }) => [
      ...scene.steps.flatMap((step) => (step.kind === 'power' ? step.nodes : [])),
      ...steps.flatMap(({ waves = [] }) => waves.flatMap(({ failed = [] }) => failed)),
    ]);
  return nodes.length === 0 ? {} : { powerless: [...new Set(nodes)] };
}

/** The last words about overlapping faults may name another node than the leader. */
function leaderText(event: WindowEvent): string {
  if (event.phase !== 'inject' || event.leader === undefined) return '';
  if (event.fault.kind === 'quorum' && ['old-data', 'long-outage'].includes(event.fault.variant)) return '';
  return event.fault.kind === 'overlap' ? ` (the leader is ${event.leader})` : ' (the leader)';
}

function cueOf(event: WindowEvent, texts: EventTexts): Pick<FaultWindow, 'cue'> {
  const { on, node = null, name, exchange } = (event.phase === 'inject' ? event.cue : undefined) ?? {};
  if (exchange !== undefined) return { cue: `after ${answeredText(exchange)}` };
  return on === undefined || node === null
    ? {}
    : { cue: `after ${node} ${texts[on]}${name === undefined ? '' : ` ${name}`}` };
}

type Proof = Readonly<{
  outcome: Exclude<FaultWindow['outcome'], 'no-target'>;
  evidence: string;
  sinceNs: number | null;
}>;

/** A fault is effective when every probe of its window saw it. A probe that failed or is missing proves nothing. */
function proofOf(lines: readonly Line[]): Proof {
  const failure = lines.map(({ event }) => event).find((event) => event.phase === 'failed' && event.step !== 'heal');
  if (failure?.phase === 'failed') return { outcome: 'failed', evidence: failure.error, sinceNs: null };
  const probes = lines.flatMap(({ op, event }) => (event.phase === 'probe' ? [{ ...event, atNs: op.timeNs }] : []));
  const [first] = probes;
  if (first === undefined)
    return { outcome: 'not-effective', evidence: 'it ended before a probe saw an effect', sinceNs: null };
  const refuting = probes.find(({ effective }) => !effective);
  if (refuting !== undefined) return { outcome: 'not-effective', evidence: refuting.evidence, sinceNs: first.atNs };
  const idle = probes.every(({ isIdle }) => isIdle === true) ? probes.at(-1) : undefined;
  if (idle !== undefined) return { outcome: 'idle', evidence: idle.evidence, sinceNs: first.atNs };
  const proving = probes.find(({ isIdle }) => isIdle !== true) ?? first;
  return {
    outcome: 'effective',
    evidence: proving.evidence,
    sinceNs: (proving.struck === undefined ? first : proving).atNs,
  };
}
