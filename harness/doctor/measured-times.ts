import type { Op } from '#checker';
import { type FaultWindow, faultWindows, nemesisEvent, type RunWorkload } from '#harness/judge';
import { accessOf } from '#workloads';

/** `ms`: null if it did not happen in the time `watchedMs`. */
export type MeasuredTime = Readonly<{ ms: number | null; watchedMs: number }>;

/** `victim`: the nodes that the fault has hit, in words. `failover` is absent after a kill. */
export type MeasuredTimes = Readonly<{
  window: FaultWindow;
  victim: string;
  failover?: MeasuredTime;
  recovery: MeasuredTime;
}>;

/** `node`: the one that is cut off, unless that is the leader. `clients`: the nodes that serve clients. */
type Measured = Readonly<{ kind: string; node?: string; clients: readonly string[] } & Pick<RunWorkload, 'partOf'>>;

/** Reads the times of the first fault of a kind from a history, which may still grow. Null: no such fault has begun. */
export function measuredTimes(history: readonly Op[], { kind, node, clients, partOf }: Measured): MeasuredTimes | null {
  const windows = faultWindows(history);
  const window = windows.find((one) => one.kind === kind);
  if (window === undefined) return null;
  const { injectedNs, endNs, healedNs } = window;
  const untilNs = windows[windows.indexOf(window) + 1]?.injectedNs ?? history.at(-1)?.timeNs ?? endNs;
  const calls = callsIn(history.filter(({ timeNs }) => timeNs <= untilNs));
  const firstEndNs = (sinceNs: number, wanted: (call: Call) => boolean): number =>
    calls.find((call) => call.startNs >= sinceNs && wanted(call))?.timeNs ?? Infinity;
  const isWrite = ({ process, type, f, value }: Call): boolean => {
    const { operations, onlyReads = false, upkeep = [] } = partOf(process);
    return type === 'ok' && (onlyReads || (accessOf({ rules: operations[f], value }).writes && !upkeep.includes(f)));
  };
  const timeOf = (fromNs: number, atNs: number, lastNs: number): MeasuredTime => ({
    ms: atNs <= lastNs ? (atNs - fromNs) / 1e6 : null,
    watchedMs: (lastNs - fromNs) / 1e6,
  });

  // If a node has refused everything before the fault, any refusal may mean "not the leader".
  const hasFollowers = clients.some((one) => firstEndNs(0, (op) => op.node === one && op.type === 'ok') > injectedNs);
  const serves = ({ type, errorKind = 'unknown' }: Call): boolean =>
    type === 'ok' ||
    errorKind === 'not-leader' ||
    (hasFollowers && !['timeout', 'closed', 'unsent'].includes(errorKind));
  const servedNs = clients.map((one) => firstEndNs(endNs, (call) => call.node === one && serves(call)));
  const recovery = timeOf(endNs, Math.max(healedNs ?? Infinity, firstEndNs(endNs, isWrite), ...servedNs), untilNs);
  if (kind === 'kill')
    return { window, victim: window.fault?.kind === 'kill' ? window.fault.nodes.join(', ') : '', recovery };

  // A write that began before the first probe may have got through before the links were cut.
  const lines = history.filter(({ timeNs }) => timeNs >= injectedNs);
  const cutNs = lines.find((op) => nemesisEvent(op)?.phase === 'probe')?.timeNs ?? Infinity;
  const inject = lines.map(nemesisEvent).find((event) => event?.phase === 'inject');
  const victim = inject?.leader ?? node;
  const writtenNs = firstEndNs(cutNs, (call) => isWrite(call) && (call.answeredBy ?? call.node) !== victim);
  const named = `${inject?.leader === undefined ? '' : 'the leader '}${victim}`;
  return { window, victim: named, failover: timeOf(injectedNs, writtenNs, endNs), recovery };
}

/** The end of an operation, with the time of its start. */
type Call = Op & Readonly<{ process: number; startNs: number }>;

function callsIn(history: readonly Op[]): readonly Call[] {
  const startsNs = new Map<number, number>();
  return history.flatMap((op) => {
    const { process, type, timeNs } = op;
    if (process === 'nemesis') return [];
    if (type === 'invoke') startsNs.set(process, timeNs);
    return type === 'invoke' ? [] : { ...op, process, startNs: startsNs.get(process) ?? 0 };
  });
}
