import type { JournalRecord, Message } from '#cluster-node';
import { hasRow } from './diagram-row.ts';
import { isMessage, type RecordedEvent } from './recorded-event.ts';

/** The subject of a diagram: an instance, a time or a node. Absent: the whole run. */
export type Around =
  | Readonly<{ kind: 'instance'; instance: number }>
  | Readonly<{ kind: 'time'; atMs: number }>
  | Readonly<{ kind: 'node'; node: number }>
  | null;

const quiet: ReadonlySet<Message['kind']> = new Set<Message['kind']>(['heartbeat', 'probe', 'heartbeat-ack']);

/** The number of events that are shown before a moment, and after it. */
const aroundMoment = 25;

/** The events that a diagram is about. `isWhole`: with heartbeats. */
export function eventsAround(
  events: readonly RecordedEvent[],
  around: Around,
  isWhole: boolean,
): readonly RecordedEvent[] {
  const shown = isWhole ? events : events.filter((event) => !isQuiet(event));
  if (around === null) return shown;
  if (around.kind === 'instance') {
    const { instance } = around;
    const values = valuesOf(shown, instance);
    // A row lists only the first records of a write, so those of other instances would hide this one.
    return shown
      .filter(isAboutInstance(instance, (value) => values.has(value)))
      .map((event) =>
        event.kind === 'durable' ? { ...event, records: event.records.filter((one) => isAbout(instance, one)) } : event,
      );
  }
  if (around.kind === 'node') return shown.filter((event) => isAt(event, around.node));
  const first = shown.findIndex(({ atMs }) => atMs >= around.atMs);
  const middle = first === -1 ? shown.length : first;
  return shown.slice(Math.max(0, middle - aroundMoment), middle + aroundMoment);
}

/** The content of a diagram: its subject, the number of its rows, and whether it includes heartbeats. */
export type DiagramScope = Readonly<{ around: Around; rows: number; isWhole: boolean }>;

/**
 * Selects the recorded events that the final diagram may need, so that a long run can drop the rest: the events around a time, or
 * the last rows. For an instance, all client requests are kept, since the value of the instance is not known yet.
 */
export function relevantEvents(
  events: readonly RecordedEvent[],
  { around, rows, isWhole }: DiagramScope,
  names: readonly string[],
): readonly RecordedEvent[] {
  if (around?.kind === 'instance') {
    const mayBeAbout = isAboutInstance(around.instance, () => true);
    return events.filter((event) => mayBeAbout(event) && (isWhole || !isQuiet(event)));
  }
  const shown = eventsAround(events, around, isWhole);
  if (around?.kind === 'time') return shown;
  // one row may merge an event from each node
  return shown.filter((event) => hasRow(event, names)).slice(-rows * names.length);
}

function isQuiet(event: RecordedEvent): boolean {
  return isMessage(event) && isQuietMessage(event.message);
}

/** Whether this kind of message is sent constantly. Such messages are hidden unless requested. */
export function isQuietMessage({ kind }: Message): boolean {
  return quiet.has(kind);
}

function isAt(event: RecordedEvent, node: number): boolean {
  if (isMessage(event)) return event.from === node || event.to === node;
  if (event.kind === 'fault') return event.nodes.includes(node);
  return event.kind === 'violation' || event.node === node;
}

/** Matches events about the instance or a value voted for in it, and rounds, crashes and faults, which concern all instances. */
function isAboutInstance(instance: number, isItsValue: (value: string) => boolean): (event: RecordedEvent) => boolean {
  return (event) => {
    if (isMessage(event)) return isMessageAbout(event.message, instance, isItsValue);
    const { kind } = event;
    if (kind === 'asked' || kind === 'answered') return isItsValue(event.value);
    if (kind === 'trace') return !('instance' in event.trace) || event.trace.instance === instance;
    if (kind !== 'durable') return true;
    return event.records.some(
      (record) =>
        record.kind === 'promise' ||
        ((record.kind === 'vote' || record.kind === 'promise-instance') && record.instance === instance),
    );
  };
}

function isAbout(instance: number, record: JournalRecord): boolean {
  return 'instance' in record ? record.instance === instance : record.kind === 'promise';
}

/** The values voted for in an instance. */
function valuesOf(events: readonly RecordedEvent[], instance: number): ReadonlySet<string> {
  return new Set(events.flatMap((event) => valuesIn(event, instance)).filter((value) => value !== ''));
}

function valuesIn(event: RecordedEvent, instance: number): readonly string[] {
  if (event.kind === 'durable') {
    return event.records.flatMap((record) =>
      record.kind === 'vote' && record.instance === instance ? [record.value] : [],
    );
  }
  if (event.kind !== 'trace') return [];
  const { trace } = event;
  return trace.kind === 'decided' && trace.instance === instance ? [trace.value] : [];
}

function isMessageAbout(message: Message, instance: number, isItsValue: (value: string) => boolean): boolean {
  const { kind } = message;
  if (kind === 'phase1a' || kind === 'phase1b' || kind === 'any') return message.from <= instance;
  if (kind === 'chosen') return message.entries.some(([of]) => of === instance);
  if (kind === 'propose' || kind === 'forward') return isItsValue(message.value);
  return 'instance' in message && message.instance === instance;
}
