import type { Op } from '#checker';
import { type FaultWindow, faultWindows, nemesisEvent, type RunWorkload } from '#harness/judge';
import { accessOf } from '#workloads';

/** `ms`: null if it did not happen in the time `watchedMs`. `stoppedMs`: writes went on for this long, and then stopped. */
export type MeasuredTime = Readonly<{ ms: number | null; watchedMs: number; stoppedMs?: number }>;

/** `victim`: the nodes that the fault has hit, in words. `failover` is absent after a kill. */
export type MeasuredTimes = Readonly<{
  window: FaultWindow;
  victim: string;
  failover?: MeasuredTime;
  recovery: MeasuredTime;
}>;

/** `node`: the one that is cut off, unless that is the leader. `clients`: the nodes that serve clients. */
type Measured = Readonly<{ kind: string; node?: string; clients: readonly string[] } & Pick<RunWorkload, 'partOf'>>;

/** At the end of a cut, a write that has waited for this long shows that writes have stopped. */
const stoppedMsMin = 2000;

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
  const writes = ({ process, f, value }: Op): boolean => {
    const { operations, onlyReads = false, upkeep = [] } = partOf(Number(process));
    return onlyReads || (accessOf({ rules: operations[f], value }).writes && !upkeep.includes(f));
  };
  const isWrite = (call: Call): boolean => call.type === 'ok' && writes(call);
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
  const written = calls.filter(
    (call) =>
      call.startNs >= cutNs && call.timeNs <= endNs && isWrite(call) && (call.answeredBy ?? call.node) !== victim,
  );
  // A comparison may miss in a healthy cluster.
  const tries = lines
    .filter((op) => op.type === 'invoke' && op.node !== victim && writes(op))
    .filter(({ process, f }) => partOf(Number(process)).operations[f]?.refusedBy !== 'value');
  const named = `${inject?.leader === undefined ? '' : 'the leader '}${victim}`;
  return { window, victim: named, failover: longestGap(window, written, tries), recovery };
}

/** The first gap begins with the cut, and each later one when a write begins to wait. `tries`: the starts of writes. */
function longestGap({ injectedNs, endNs }: FaultWindow, written: readonly Call[], tries: readonly Op[]): MeasuredTime {
  const watchedMs = (endNs - injectedNs) / 1e6;
  const waitingNs = (lastNs: number): number => tries.find(({ timeNs }) => timeNs >= lastNs)?.timeNs ?? Infinity;
  const lastNs = written.at(-1)?.timeNs;
  if (lastNs === undefined) return { ms: null, watchedMs };
  if (endNs - waitingNs(lastNs) >= stoppedMsMin * 1e6)
    return { ms: null, watchedMs, stoppedMs: (lastNs - injectedNs) / 1e6 };
  const gapsNs = written.map(({ startNs, timeNs }, at) => {
    const beforeNs = written[at - 1]?.timeNs;
    return timeNs - (beforeNs === undefined ? injectedNs : Math.max(beforeNs, Math.min(startNs, waitingNs(beforeNs))));
  });
  return { ms: gapsNs.reduce((one, other) => Math.max(one, other)) / 1e6, watchedMs };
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
