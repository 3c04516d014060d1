import type { TraceClaims } from '#checker';
import { asValue, type CommandOutcome, KeyValueStore } from '#cluster-node';
import { type Call, seenCommand } from './calls.ts';
import { isAnswerOf } from './compare-answer.ts';
import { KeyVersions } from './key-versions.ts';

/** A client command with its position in the log and the result of executing it there. */
export type LoggedCommand = Readonly<{ instance: number; outcome: CommandOutcome }>;

/** The result of replaying the nodes' log. */
export type ReplayedLog = Readonly<{
  /** The first execution of each command, by the name of its operation. */
  commands: ReadonlyMap<string, LoggedCommand>;
  versions: KeyVersions;
  /** The digests of the state after the requested instances. */
  digests: ReadonlyMap<number, string>;
}>;

/**
 * Executes the log of the nodes again, in a new state machine with the correct rules. Null: the nodes executed different
 * values, or an instance is unknown.
 */
export function replayLog(traces: readonly TraceClaims[], digestsAt: ReadonlySet<number>): ReplayedLog | null {
  const log = agreedLog(traces);
  if (log === null) return null;
  const store = new KeyValueStore();
  const commands = new Map<string, LoggedCommand>();
  const versions = new KeyVersions();
  const digests = new Map<number, string>();
  for (const [place, value] of log.entries()) {
    const instance = place + 1;
    const { outcome, isDuplicate } = store.apply(asValue(value));
    const command = seenCommand(value);
    if (command !== null && !isDuplicate && !commands.has(command.name)) {
      commands.set(command.name, { instance, outcome });
      if (outcome.kind === 'ok') versions.take(instance, JSON.parse(command.request));
    }
    if (digestsAt.has(instance)) digests.set(instance, store.digest());
  }
  return { commands, versions, digests };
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
export function explainsHistory(
  { commands, versions }: Pick<ReplayedLog, 'commands' | 'versions'>,
  calls: ReadonlyMap<string, Call>,
): boolean {
  const events = [...calls.values()].flatMap((call) => [
    { call, index: call.invoke.index, isEnd: false },
    ...(call.end === null ? [] : [{ call, index: call.end.index, isEnd: true }]),
  ]);
  const floors = new Map<string, number>();
  /** The highest log position of any operation that has ended. */
  let floor = 0;
  for (const { call, isEnd } of events.toSorted((one, other) => one.index - other.index)) {
    const logged = commands.get(call.name);
    if (!isEnd) {
      if (logged !== undefined && logged.instance <= floor) return false;
      floors.set(call.name, floor);
    } else if (call.end?.type === 'ok' || call.end?.type === 'fail') {
      const place = placeOf(call, logged, versions, floors.get(call.name) ?? 0);
      if (place === null) return false;
      floor = Math.max(floor, place);
    }
  }
  return true;
}

/**
 * Whether `explainsHistory` can position every read that is not in the log. For that, the log must determine the values of registers and
 * lists.
 */
export function placesAllReads(
  { commands, versions }: Pick<ReplayedLog, 'commands' | 'versions'>,
  calls: ReadonlyMap<string, Call>,
): boolean {
  const isOther = ({ name, invoke, end }: Call): boolean =>
    !commands.has(name) && invoke.f !== 'txn' && typeof end?.value === 'object' && end.value !== null;
  return versions.areKnown && ![...calls.values()].some(isOther);
}

/** Null if no position in the log gives this answer. */
function placeOf(call: Call, logged: LoggedCommand | undefined, versions: KeyVersions, from: number): number | null {
  const { invoke, end } = call;
  if (logged === undefined) {
    if (end?.type === 'fail') return 0;
    return invoke.f === 'read' || invoke.f === 'txn'
      ? versions.firstPlace(invoke.f, invoke.key, end?.value, from)
      : null;
  }
  const { instance, outcome } = logged;
  if (end?.type === 'fail') return outcome.kind === 'rejected' ? instance : null;
  return isAnswerOf(call, outcome) ? instance : null;
}
