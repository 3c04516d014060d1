/** Says in a few words what each of two builds does at their first difference. */
import { printableText } from '#foundation';
import type { BuildEffect, FirstDifference } from '#harness/judge';
import { clientsSender } from '#nemesis';
import type { Message } from './messages.ts';
import { labelOf } from './payload-text.ts';
import type { Capture } from './read-capture.ts';
import type { Row } from './timeline.ts';
import { fieldsOf } from './with-fields.ts';

/** What a replay of one build has seen. */
export type BuildView = Readonly<{ capture: Capture; messages: readonly Message[]; rows: readonly Row[] }>;

/** `content`: the data in one line. `atNs`: when the program made its call. */
type Deed = Readonly<{ words: string; content: string | null; atNs: number }>;

const shownLength = { content: 90, log: 70, shared: 24 } as const;
/** Log lines have the time of the first of those that were written within 2 ms. */
export const logReachMs = 3;

/** `calledNs`: the time of the earlier of the two calls. */
export function effectWords(
  difference: FirstDifference,
  views: Readonly<Record<'tested' | 'baseline', BuildView>>,
): Readonly<{ tested: string; baseline: string; calledNs: number }> {
  const { node, atMs } = difference;
  const deeds = [deedOf(difference.tested, node, views.tested), deedOf(difference.baseline, node, views.baseline)];
  const calledNs = Math.min(...deeds.map((deed) => deed.atNs));
  const contents = excerpts(
    deeds.map(({ content }) => content),
    shownLength.content,
  );
  const logs = [views.tested, views.baseline].map(({ rows }) =>
    rows
      .filter((row) => row.kind === 'log' && row.lane === node)
      .filter((row) => row.atMs >= calledNs / 1e6 - logReachMs && row.atMs <= atMs + logReachMs)
      .map(({ text }) => text.replace(/^log:\d+ /, '')),
  );
  const ownLogs = excerpts(
    logs.map((own, side) => own.find((line) => logs[1 - side]?.includes(line) !== true) ?? null),
    shownLength.log,
  );
  const [tested = '', baseline = ''] = deeds.map(({ words, atNs }, side) => {
    const [content = null, log = null] = [contents[side], ownLogs[side]];
    const laterMs = atNs / 1e6 - atMs;
    const when = laterMs >= 1 && Number.isFinite(laterMs) ? ` ${Math.round(laterMs)} ms later` : '';
    return `${log === null ? '' : `logs "${log}", and `}${words}${when}${content === null ? '' : `: ${content}`}`;
  });
  if (tested !== baseline) return { tested, baseline, calledNs };
  const how = difference.isOnlyTime ? 'at another time' : 'with other bytes, or in another order';
  return { tested, baseline: `does that too, but ${how}`, calledNs };
}

function deedOf(effect: BuildEffect | null, node: string, view: BuildView): Deed {
  if (effect === null) return { words: 'sends and writes nothing more', content: null, atNs: Number.POSITIVE_INFINITY };
  const host = view.capture.hosts.findIndex(({ name }) => name === node);
  const atNs = Math.round(effect.atMs * 1e6);
  return effect.to === null ? localDeed(effect, { host, atNs }, view) : sentDeed(effect, { host, atNs }, view);
}

type Moment = Readonly<{ host: number; atNs: number }>;

function sentDeed({ kind, to, size }: BuildEffect, { host, atNs }: Moment, { capture, messages }: BuildView): Deed {
  const receiver = to === clientsSender ? 'a client' : to;
  const plain = { content: null, atNs };
  if (kind === 'SYN') return { ...plain, words: `connects to ${receiver}` };
  if (kind === 'SYN-ACK') return { ...plain, words: `takes a connection of ${receiver}` };
  if (kind === 'FIN') return { ...plain, words: `closes a connection with ${receiver}` };
  if (kind === 'RST' || kind === 'ICMP') return { ...plain, words: `refuses or resets a connection with ${receiver}` };
  const packet = capture.packets.find(
    (one) =>
      one.from === host && capture.hosts[one.to]?.name === to && one.data.length === size && isAt(one.sentNs, atNs),
  );
  if (packet === undefined) return { ...plain, words: `sends ${size} bytes to ${receiver}` };
  // A packet may be a part of a message.
  const whole = messages.findLast(
    ({ kind, end, sentNs }) => kind === 'DATA' && end === packet.end && sentNs <= atNs + 1,
  );
  const sent = whole?.data.includes(packet.data) === true ? whole : { data: packet.data };
  const operation = to === clientsSender ? whole?.operation : null;
  const asked = operation && [operation.f, operation.key].filter((word) => word !== null).join(' ');
  const content = contentOf(sent);
  const words = asked
    ? `answers "${asked}"`
    : `sends ${content === null ? `${sent.data.length} bytes ` : ''}to ${receiver}`;
  return { words, content, atNs: packet.writtenNs };
}

function localDeed({ kind, size }: BuildEffect, { host, atNs }: Moment, { capture }: BuildView): Deed {
  const plain = { content: null, atNs };
  if (kind === 'exit') return { ...plain, words: `ends with status ${size}` };
  const event = capture.events.findLast((one) => {
    if (one.host !== host || one.is === 'note') return false;
    if (kind === 'synced') return one.is === 'sync' && isAt(one.endNs, atNs);
    const isCall = kind === 'name' || kind === 'truncation';
    return one.is === (isCall ? 'call' : kind) && isAt(one.atNs, atNs);
  });
  const path = event !== undefined && 'path' in event ? event.path : 'a file';
  if (kind === 'sync') return { ...plain, words: `syncs ${path}` };
  if (kind === 'synced') return { ...plain, words: `waits for its sync of ${path}` };
  if (kind === 'truncation') return { ...plain, words: `truncates ${path} to ${size} bytes` };
  if (kind === 'name')
    return { ...plain, words: event?.is === 'call' ? `calls ${event.place.call} for ${path}` : 'changes a folder' };
  const content =
    event?.is === 'write' && event.data !== '' ? contentOf({ data: Buffer.from(event.data, 'base64') }) : null;
  return { words: `writes ${size} bytes to ${path}`, content, atNs };
}

/** Times have been through milliseconds. */
function isAt(oneNs: number, otherNs: number): boolean {
  return Math.abs(oneNs - otherNs) <= 1;
}

/** Null: it is binary data of an unknown format, whose numbers say nothing in one line. The page has them. */
function contentOf({ data, read }: Pick<Message, 'data' | 'read'>): string | null {
  if (read !== undefined) return read.texts.join('; ');
  const { text, fields } = fieldsOf(data) ?? {};
  return (
    fields?.replaceAll(/\s+/g, ' ') ??
    text ??
    (printableText(data.subarray(0, shownLength.shared)) === null ? null : labelOf(data))
  );
}

/** Shortens two texts so that the place at which they differ stays. */
function excerpts(texts: readonly (string | null)[], length: number): readonly (string | null)[] {
  const [one = null, other = null] = texts;
  let same = 0;
  if (one !== null && other !== null && one !== other) while (one[same] === other[same]) same += 1;
  const from = same > length - shownLength.shared ? same - shownLength.shared : 0;
  return texts.map(
    (text) =>
      text && `${from > 0 ? '…' : ''}${text.slice(from, from + length)}${text.length > from + length ? '…' : ''}`,
  );
}
