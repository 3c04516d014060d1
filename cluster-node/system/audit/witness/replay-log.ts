import type { TraceClaims } from '#checker';
import { asValue, KeyValueStore } from '#cluster-node';
import { type Call, seenCommand } from './calls.ts';
import { isAnswerOf } from './compare-answer.ts';
import { KeyVersions } from './key-versions.ts';

/** The result of replaying the nodes' log. */
export type ReplayedLog = Readonly<{
  /** For each call, the instance of its first execution; 0: it is not in the log. */
  instances: Uint32Array;
  /** For each call, 1 if that execution has the result or the rejection that the history records. */
  fits: Uint8Array;
  versions: KeyVersions;
  /** The digests of the state after the requested instances. */
  digests: ReadonlyMap<number, string>;
}>;

/**
 * Executes the log of the nodes again, in a new state machine with the correct rules. Null: the nodes executed different
 * values, or an instance is unknown.
 */
export function replayLog(
  traces: readonly TraceClaims[],
  calls: ReadonlyMap<string, Call>,
  digestsAt: ReadonlySet<number>,
): ReplayedLog | null {
  const log = agreedLog(traces);
  if (log === null) return null;
  const store = new KeyValueStore();
  const instances = new Uint32Array(calls.size);
  const fits = new Uint8Array(calls.size);
  const strangers = new Set<string>();
  const versions = new KeyVersions();
  const digests = new Map<number, string>();
  for (const [place, value] of log.entries()) {
    const instance = place + 1;
    const { outcome, isDuplicate } = store.apply(asValue(value));
    const command = seenCommand(value);
    const call = calls.get(command?.name ?? '');
    if (
      command !== null &&
      !isDuplicate &&
      (call === undefined ? !strangers.has(command.name) : instances[call.place] === 0)
    ) {
      if (call === undefined) strangers.add(command.name);
      else {
        instances[call.place] = instance;
        fits[call.place] = Number(
          call.end?.type === 'fail'
            ? outcome.kind === 'rejected'
            : call.end?.type === 'ok' && isAnswerOf(call, outcome),
        );
      }
      if (outcome.kind === 'ok') versions.take(instance, JSON.parse(command.request));
    }
    if (digestsAt.has(instance)) digests.set(instance, store.digest());
  }
  return { instances, fits, versions, digests };
}

function agreedLog(traces: readonly TraceClaims[]): readonly string[] | null {
  const values = new Map<number, string>();
  let highest = 0;
  for (const { events } of traces) {
    for (const event of events) {
      if (event.kind !== 'applied') continue;
      const { instance, value } = event;
      if ((values.get(instance) ?? value) !== value) return null;
      values.set(instance, value);
      highest = Math.max(highest, instance);
    }
  }
  if (highest === 0 || values.size < highest) return null;
  return Array.from({ length: highest }, (_, place) => values.get(place + 1) ?? '');
}

/**
 * Whether the order of the log explains the history: each operation got the answer for its position in the log, and that order fits the
 * times of the history. Reads that are not in the log get the earliest position that fits. If so, the history is linearizable, regardless
 * of any checker's verdict.
 */
export function explainsHistory(log: ReplayedLog, calls: ReadonlyMap<string, Call>): boolean {
  const floors = new Uint32Array(calls.size);
  /** The highest log position of any operation that has ended. */
  let floor = 0;
  for (const [index, call] of callsByLine(calls).entries()) {
    if (call === undefined) continue;
    if (index === call.invoke.index) {
      const instance = log.instances[call.place] ?? 0;
      if (instance !== 0 && instance <= floor) return false;
      floors[call.place] = floor;
    } else if (call.end?.type === 'ok' || call.end?.type === 'fail') {
      const place = placeOf(call, log, floors[call.place] ?? 0);
      if (place === null) return false;
      floor = Math.max(floor, place);
    }
  }
  return true;
}

/** For each line of the history, the call that begins or ends there. */
function callsByLine(calls: ReadonlyMap<string, Call>): readonly (Call | undefined)[] {
  let length = 0;
  for (const { invoke, end } of calls.values()) length = Math.max(length, (end ?? invoke).index + 1);
  const lines = Array.from({ length }, (): Call | undefined => undefined);
  for (const call of calls.values()) {
    lines[call.invoke.index] = call;
    if (call.end !== null) lines[call.end.index] = call;
  }
  return lines;
}

/**
 * Whether `explainsHistory` can position every read that is not in the log. For that, the log must determine the values of registers and
 * lists.
 */
export function placesAllReads({ instances, versions }: ReplayedLog, calls: ReadonlyMap<string, Call>): boolean {
  const isOther = ({ place, invoke, end }: Call): boolean =>
    instances[place] === 0 && invoke.f !== 'txn' && typeof end?.value === 'object' && end.value !== null;
  return versions.areKnown && ![...calls.values()].some(isOther);
}

/** Null if no position in the log gives this answer. */
function placeOf(
  { place, invoke, end }: Call,
  { instances, fits, versions }: ReplayedLog,
  from: number,
): number | null {
  const instance = instances[place] ?? 0;
  if (instance !== 0) return fits[place] === 1 ? instance : null;
  if (end?.type === 'fail') return 0;
  return invoke.f === 'read' || invoke.f === 'txn' ? versions.firstPlace(invoke.f, invoke.key, end?.value, from) : null;
}
