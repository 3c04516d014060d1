import type { Op } from '#checker';
import { assertNever } from '#foundation';
import { isFaultKind, type NemesisEvent } from '#nemesis';
import type { ClockObservation, ClockSkew, FaultKind, Grudge, LinkTrouble, WindowFault } from '#ports';

/** One fault window, reconstructed from the history. Times are nanoseconds since the run began. */
export type FaultWindow = Readonly<{
  /** Counted from 1. */
  number: number;
  kind: FaultKind;
  fault: WindowFault | null;
  text: string;
  outcome: 'effective' | 'not-effective' | 'idle' | 'no-target' | 'failed';
  evidence: string;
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
  const lastNs = ops.at(-1)?.timeNs ?? 0;
  const byWindow = Map.groupBy(nemesisLines(ops), ({ event }) => event.window);
  return [...byWindow.values()].flatMap((lines) => windowOf(lines, lastNs) ?? []);
}

/** The evidence of a window that ended before its first probe. */
export const neverProbed = 'it was never probed';

/** Faults that the final heal did not undo, in sentences. */
export function healingProblems(ops: readonly Op[]): readonly string[] {
  return ops.flatMap((op) => {
    const event = nemesisEvent(op);
    if (event?.phase === 'heal-all' && event.error !== undefined) return [event.error];
    if (event?.phase === 'audit' && !event.healed) return [`${faultText(event.fault)}: ${event.evidence}`];
    if (event?.phase === 'failed' && (event.step === 'audit' || event.step === 'heal')) {
      return [`${faultText(event.fault)}: ${event.error}`];
    }
    return [];
  });
}

/** The fault in a few words, for example `kill n2, n4`, `partition bridge` or `clock rate n2`. */
export function faultText(fault: WindowFault): string {
  switch (fault.kind) {
    case 'partition':
      return `partition ${fault.variant}`;
    case 'quorum':
      return `quorum ${fault.stages.length === 1 ? (fault.stages[0]?.name ?? fault.variant) : fault.variant}`;
    case 'clock':
      return `clock ${fault.variant} ${Object.keys(fault.skews).join(', ')}`;
    case 'kill':
    case 'pause':
    case 'power':
      return `${fault.kind} ${fault.nodes.join(', ')}`;
    case 'restart':
    case 'starve':
    case 'disk':
      return `${fault.kind} ${fault.variant} ${fault.nodes.join(', ')}`;
    case 'link':
      return `link ${fault.variant}`;
    case 'overlap':
      return fault.faults.map(faultText).join(' + ');
    case 'own':
      return `${fault.name} ${fault.nodes.join(', ')}`;
    case 'quorums':
      return `quorums ${fault.text}`;
    default:
      return assertNever(fault);
  }
}

/**
 * The targets of a fault: its nodes; for clocks with their skew; for a partition the directed links that it cuts (`n2<-n1`: n2 no
 * longer receives from n1); for stages the targets of each stage.
 */
export function faultTargets(fault: WindowFault): string {
  switch (fault.kind) {
    case 'partition':
      return linksText(fault.grudge);
    case 'link':
      return `${linksText(fault.links)}, ${troubleText(fault.trouble)}`;
    case 'overlap':
      return fault.faults.map(faultTargets).join(' and ');
    case 'quorum': // the stages in order
      return fault.stages.map(({ faults }) => faults.map(faultTargets).join(' and ')).join(', then ');
    case 'clock':
      return Object.entries(fault.skews)
        .map(([node, skew]) => `${node}${skewText(skew)}`)
        .join(' ');
    case 'quorums':
      return fault.during === null ? 'all nodes' : `all nodes, initially with ${faultText(fault.during)}`;
    case 'kill':
    case 'pause':
    case 'power':
    case 'restart':
    case 'starve':
    case 'disk':
    case 'own':
      return fault.nodes.join(' ');
    default:
      return assertNever(fault);
  }
}

function linksText(grudge: Grudge): string {
  const heardBy = Object.entries(grudge).filter(([, senders]) => senders.length > 0);
  return heardBy.map(([node, senders]) => `${node}<-${senders.join(',')}`).join(' ');
}

/** For example `120 to 180 ms late` or `30 % lost`. */
function troubleText(trouble: LinkTrouble): string {
  const { delayMs = 0, jitterMs = 0, lost, repeated, reordered, bytesPerSecond, flapMs } = trouble;
  const percent = (fraction: number, what: string): string => `${Math.round(fraction * 100)} % ${what}`;
  return [
    ...(delayMs > 0 ? [`${delayMs} to ${delayMs + jitterMs} ms late`] : []),
    ...(lost === undefined ? [] : [percent(lost, 'lost')]),
    ...(repeated === undefined ? [] : [percent(repeated, 'repeated')]),
    ...(reordered === undefined ? [] : [percent(reordered, 'reordered')]),
    ...(bytesPerSecond === undefined ? [] : [`${bytesPerSecond} bytes/s`]),
    ...(flapMs === undefined ? [] : [`flapping every ${flapMs} ms`]),
  ].join(', ');
}

/** For example `+3.2s`, `-0.5s/+2s` or `x1.04`. */
function skewText(skew: ClockSkew): string {
  const seconds = (offsetMs: number): string => `${offsetMs < 0 ? '-' : '+'}${Math.abs(offsetMs) / 1000}s`;
  switch (skew.kind) {
    case 'jump':
      return seconds(skew.offsetMs);
    case 'strobe':
      return skew.offsetsMs.map(seconds).join('/');
    case 'rate':
      return `x${skew.rate}`;
    default:
      return assertNever(skew);
  }
}

/** The event of a nemesis line; null for other lines. The recorder wrote it, so it is not validated. */
export function nemesisEvent(op: Op): NemesisEvent | null {
  return op.process === 'nemesis' ? (op.value as NemesisEvent) : null;
}

type WindowEvent = Exclude<NemesisEvent, { phase: 'heal-all' | 'audit' }>;
type Line = Readonly<{ op: Op; event: WindowEvent }>;

function nemesisLines(ops: readonly Op[]): readonly Line[] {
  return ops.flatMap((op) => {
    const event = nemesisEvent(op);
    if (event === null || event.phase === 'heal-all' || event.phase === 'audit') return [];
    return event.phase === 'failed' && event.step === 'audit' ? [] : [{ op, event }];
  });
}

function windowOf(lines: readonly Line[], lastNs: number): FaultWindow | null {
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
      startNs: timeNs,
      endNs: timeNs,
      clocks: [],
      healedNs: timeNs,
    };
  }
  const { fault } = first.event;
  const proof = proofOf(lines);
  return {
    number,
    kind,
    fault,
    text: `${faultText(fault)}${'leader' in first.event && first.event.leader !== undefined ? ' (the leader)' : ''}`,
    outcome: proof.outcome,
    evidence: proof.evidence,
    startNs: proof.sinceNs ?? first.op.timeNs,
    endNs: timeOf('healing') ?? timeOf('heal') ?? lastNs,
    clocks: lines.flatMap(({ event }) => (event.phase === 'probe' && event.clocks ? [event.clocks] : [])),
    healedNs: timeOf('heal'),
  };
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
  if (first === undefined) return { outcome: 'not-effective', evidence: neverProbed, sinceNs: null };
  const refuting = probes.find(({ effective }) => !effective);
  if (refuting !== undefined) return { outcome: 'not-effective', evidence: refuting.evidence, sinceNs: first.atNs };
  const idle = probes.every(({ isIdle }) => isIdle === true) ? probes.at(-1) : undefined;
  if (idle !== undefined) return { outcome: 'idle', evidence: idle.evidence, sinceNs: first.atNs };
  return { outcome: 'effective', evidence: first.evidence, sinceNs: first.atNs };
}
