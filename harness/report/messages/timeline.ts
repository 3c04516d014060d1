import type { Operation } from '#checker';
import { counted, visibleText, withShortNames } from '#foundation';
import { stackText } from '#nemesis';
import type { PageLogs } from '../page/page-logs.ts';
import { heartbeatsOf } from './heartbeats.ts';
import type { Message } from './messages.ts';
import { labelOf } from './payload-text.ts';
import { type Capture, fateText, isRejected, type NodeEvent } from './read-capture.ts';
import { requestsOf } from './with-fields.ts';

/**
 * `heartbeat`: a message that tells nothing new. `routine`: a connection that opens or closes in order, traffic within a node, or a question of
 * the controller. Both are folded.
 */
export type RowKind = 'message' | 'heartbeat' | 'routine' | 'operation' | 'disk' | 'log' | 'fault';

/** Something that happened. `lane` null: it concerns the whole cluster. */
export type Row = Readonly<{
  atMs: number;
  kind: RowKind;
  lane: string | null;
  text: string;
  /** Of a message: its receiver, and what went wrong. */
  to?: string;
  fate?: string;
  isLost?: boolean;
  /** When a message arrived or a sync ended; null: never. */
  endMs?: number | null;
  /** When a message left, if it had to wait in its socket. */
  leftMs?: number;
  data?: Buffer;
  /** The part of `text` before the label of `data`. Absent: `data` is not the whole payload, or has been read already. */
  caption?: string;
  /** The format of `data`, and its fields if `text` has no room for all. */
  format?: string;
  fields?: string;
  isBlamed?: true;
}>;

export type TimelineParts = Readonly<{
  capture: Capture;
  messages: readonly Message[];
  operations: readonly Operation[];
  /** The positions of the invocations that the verdict is based on. */
  blamed: ReadonlySet<number>;
  logs: PageLogs | null;
}>;

const controller = 'controller';
const valueLength = 100;
const framesShown = 3;

/** All that happened in a run, by time. */
export function timelineOf({ capture, messages, operations, blamed, logs }: TimelineParts): readonly Row[] {
  const names = capture.hosts.map(({ name }) => name);
  const clients = names.length - 1;
  const heartbeats = heartbeatsOf(messages.filter(({ from, to }) => from !== clients && to !== clients));
  const blame = (operation: Operation | null): Pick<Row, 'isBlamed'> =>
    operation !== null && blamed.has(operation.invokeIndex) ? { isBlamed: true } : {};
  // A connection that cannot be made is tried again and again.
  const lastFates = new Map<string, string>();
  const messageRow = (message: Message): Row => {
    const { kind, from, to, data, operation, writtenNs, sentNs, arrivedNs } = message;
    const laneOf = (host: number): string =>
      host !== clients ? (names[host] ?? '') : operation === null ? controller : clientLane(operation);
    const fate = fateText(message);
    const link = `${from} ${to} ${kind}`;
    const outcome = message.obstacle !== null && arrivedNs !== null ? message.obstacle : fate;
    const isInformative = data.length > 0 || (kind === 'SYN' && outcome !== (lastFates.get(link) ?? ''));
    lastFates.set(link, outcome);
    const isRoutine = !isInformative || from === to || [laneOf(from), laneOf(to)].includes(controller);
    return {
      atMs: writtenNs / 1e6,
      kind: isRoutine ? 'routine' : heartbeats.has(message) ? 'heartbeat' : 'message',
      lane: laneOf(from),
      to: laneOf(to),
      ...contentOf(message),
      endMs: arrivedNs === null ? null : arrivedNs / 1e6,
      ...(sentNs > writtenNs && { leftMs: sentNs / 1e6 }),
      ...(fate !== '' && { fate, isLost: isRejected(message) }),
      ...blame(operation),
    };
  };
  const steps = (step: (operation: Operation) => readonly [number | null, string]): readonly Row[] =>
    operations.flatMap((operation) => {
      const [atNs, text] = step(operation);
      return atNs === null
        ? []
        : {
            atMs: atNs / 1e6,
            kind: 'operation',
            lane: clientLane(operation),
            text: visibleText(text),
            ...blame(operation),
          };
    });
  return [
    ...(logs?.events ?? []).flatMap(({ kind, atMs, text }): Row[] =>
      kind === 'violation'
        ? []
        : [
            {
              atMs,
              kind: 'fault',
              lane: null,
              text: withShortNames(text),
              ...(kind === 'crash' && { isBlamed: true }),
            },
          ],
    ),
    ...steps((one) => [one.completeNs, `op ${one.completeIndex}: ${asked(one)} → ${describe(one)}`]),
    ...steps((one) => [
      one.invokeNs,
      `op ${one.invokeIndex}: ${asked(one)}${one.node === null ? '' : ` at ${one.answeredBy ?? one.node}`}`,
    ]),
    ...nodeRows(capture.events, names),
    ...messages.map(messageRow),
    ...(logs?.rows ?? []).flatMap(([atMs, node, line, text]): Row[] =>
      atMs === null || line === 0
        ? []
        : [{ atMs, kind: 'log', lane: logs?.nodes[node] ?? '', text: `log:${line} ${text}` }],
    ),
  ].toSorted((one, other) => one.atMs - other.atMs);
}

function contentOf({
  kind,
  toPort,
  data,
  read,
}: Message): Pick<Row, 'text' | 'data' | 'caption' | 'format' | 'fields'> {
  if (data.length === 0) return { text: kind === 'SYN' ? `connects to port ${toPort}` : kind };
  return read === undefined ? { text: labelOf(data), data, caption: '' } : { ...requestsOf(read), data };
}

function clientLane({ process }: Operation): string {
  return `client ${process}`;
}

function asked({ f, key, input }: Operation): string {
  return [f, key, input === null || input === undefined ? null : short(input)]
    .filter((word) => word !== null)
    .join(' ');
}

function describe({ type, output, error }: Operation): string {
  return type === 'ok'
    ? `ok ${short(output ?? null)}`
    : `${type === 'fail' ? 'failed' : 'unknown'}${error === null ? '' : ` ${short(error)}`}`;
}

function short(value: unknown): string {
  const text = JSON.stringify(value);
  return text.length > valueLength ? `${text.slice(0, valueLength)}…` : text;
}

/** A write or a sync follows its `call`, and takes the function from that. */
function nodeRows(events: readonly NodeEvent[], names: readonly string[]): readonly Row[] {
  const stacks = new Map<string, string>();
  return events.flatMap((event) => {
    const lane = names[event.host] ?? '';
    if (event.is !== 'call') return eventRow(event, lane, stacks.get(`${lane} ${event.is}`) ?? '');
    const { call, stack } = event.place;
    const where = withShortNames(stackText(stack.slice(0, framesShown)));
    stacks.set(`${lane} ${call}`, where);
    if (call === 'write' || call === 'sync') return [];
    return { atMs: event.atNs / 1e6, lane, kind: 'disk', text: visibleText(`${call} ${event.path}${where}`) };
  });
}

function eventRow(event: Exclude<NodeEvent, { is: 'call' }>, lane: string, where: string): Row {
  const atMs = event.atNs / 1e6;
  if (event.is === 'note') return { atMs, lane, kind: 'fault', text: event.text };
  const path = visibleText(`${event.path}${where}`);
  if (event.is === 'sync')
    return {
      atMs,
      lane,
      kind: 'disk',
      text: `sync ${path}`,
      endMs: event.endNs / 1e6,
      ...(!event.isDone && { fate: 'did not succeed' }),
    };
  const data = Buffer.from(event.data, 'base64');
  const caption = `write ${counted(event.size, 'byte')} to ${path}: `;
  return {
    atMs,
    lane,
    kind: 'disk',
    text: `${caption}${labelOf(data)}`,
    data,
    ...(data.length === event.size && { caption }),
  };
}
