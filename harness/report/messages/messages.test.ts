import { expect, test } from 'vitest';
import type { Operation } from '#checker';
import { answerOf } from '#harness/search/testing';
import type { CaptureEvent, Fate } from '#simulator';
import { heartbeatsOf } from './heartbeats.ts';
import { messagesOf } from './messages.ts';
import { pageMessages } from './page-messages.ts';
import { labelOf } from './payload-text.ts';
import { pcapngBlocks } from './pcapng.ts';
import { type Capture, captureOf, fateText } from './read-capture.ts';
import { type Row, timelineOf } from './timeline.ts';
import { withFields } from './with-fields.ts';

/** Hosts 0 and 1 are nodes, and 2 is the clients. `fates`: by their delay in ms (default: delivered after 1 ms). */
type Sent = Readonly<{
  ms: number;
  text: string;
  from?: number;
  to?: number;
  end?: number;
  fates?: Readonly<Record<number, Fate>>;
}>;

function captured(sent: readonly Sent[]): Capture {
  const hosts = ['n1', 'n2', 'clients'].map((name, ip) => ({ name, ip }));
  const lines = sent.flatMap(
    ({ ms, text, from = 0, to = 1, end = 0, fates = { 1: 'delivered' } }, packet): CaptureEvent[] => [
      {
        is: 'packet',
        atNs: ms * 1e6,
        kind: 'DATA',
        from,
        to,
        end,
        fromPort: 40_000,
        toPort: 20_100,
        data: btoa(text),
        ...(from < 2 && { write: packet }),
      },
      ...Object.entries(fates).map(
        ([delay, fate]): CaptureEvent => ({ is: 'fate', atNs: (ms + Number(delay)) * 1e6, packet, fate }),
      ),
    ],
  );
  return captureOf([{ is: 'start', atNs: 0, version: 1, epochSeconds: 0, hosts }, ...lines]);
}

function unfolded(sent: readonly Sent[]): readonly string[] {
  const messages = messagesOf(captured(sent), []);
  const heartbeats = heartbeatsOf(messages);
  return messages.filter((message) => !heartbeats.has(message)).map(({ data }) => String(data));
}

test('a heartbeat with a counter is folded, unless another field changes', () => {
  const beats = Array.from({ length: 20 }, (_, count) => ({
    ms: 50 * count,
    text: `BEAT ${count} commit ${count < 12 ? 4 : 9}`,
  }));
  expect(unfolded(beats)).toEqual(['BEAT 0 commit 4', 'BEAT 12 commit 9']);
});

test('messages with a counter that no timer sends are not folded', () => {
  const sent = Array.from({ length: 10 }, (_, count) => ({ ms: 2 ** count, text: `ACK ${count}` }));
  expect(unfolded(sent)).toHaveLength(10);
});

test('a packet behind a held one is late for the same reason, and one without an arrival is lost', () => {
  const { packets } = captured([
    { ms: 0, text: 'a', fates: { 1: 'held', 900: 'delivered' } },
    { ms: 5, text: 'b', fates: { 895: 'closed' } },
    { ms: 1000, text: 'c' },
    { ms: 1100, text: 'd', fates: { 1: 'cut' } },
  ]);
  expect(packets.map(fateText)).toEqual([
    'held by a fault, arrived at 0.9000 s',
    'held by a fault, arrived at 0.9000 s, its socket was closed',
    '',
    'link down, never arrived',
  ]);
});

test('an operation gets the answer that arrived when it completed, and none after a timeout', () => {
  const operation = (invokeMs: number, completeMs: number, type: Operation['type']): Operation =>
    ({ invokeNs: invokeMs * 1e6, completeNs: completeMs * 1e6, type, node: 'n1' }) as Operation;
  const operations = [operation(0, 21, 'ok'), operation(1, 11, 'ok'), operation(2, 21.5, 'info')];
  const messages = messagesOf(
    captured([
      ...[0, 1, 2].map((ms) => ({ ms, text: `request ${ms}`, from: 2, to: 0, end: 2 * ms })),
      { ms: 10, text: 'answer 1', to: 2, end: 3 },
      { ms: 20, text: 'answer 0', to: 2, end: 1 },
    ]),
    operations,
  );
  expect(operations.map((one) => answerOf(one, messages)?.data.toString())).toEqual([
    'answer 0',
    'answer 1',
    undefined,
  ]);
  expect(messages.slice(0, 3).map((message) => message.operation)).toEqual(operations);
});

test.each([
  ['PUT /a HTTP/1.1\r\nHost: n1\r\n\r\n7', 'PUT /a 7'],
  ['GET http://ann:sesame@shop/a?b=1 HTTP/1.1\r\nAuthorization: sesame\r\nHost: sh', 'GET /a?b=1'],
  ['PUT /a HTTP/1.1\r\nContent-Length: 1\r\n\r\n7GET /b HTTP/1.1\r\nHost: n1\r\n\r\n', 'PUT /a 7; GET /b'],
  ['HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n1\r\n1\r\n0\r\n\r\nHTTP/1.1 204 \r\n\r\n', '200 OK 1; 204'],
  ['HTTP/1.1 200 OK\r\nContent-Length: 3\r\n\r\n\xff\0\x01', '200 OK ff0001'],
  ['GET /a\r\nHost: n1\r\n', 'GET /a ⏎ Host: n1'],
  ['*2\r\n$4\r\nINCR\r\n$1\r\nk\r\n*3\r\n$3\r\nSET\r\n$1\r\nk\r\n$900\r\nabc', 'INCR k; SET k …'],
  ['*2\r\n$9\r\nINCR\r\n', '*2 ⏎ $9 ⏎ INCR'],
  [`\x02\0\0\0r1\0\0${'\0'.repeat(32)}`, 'u32 2 "r1" 0×8'],
  ['\x08\x96key\x1b[2J\xff', '0896 "key" 1b "[2J" ff'],
])('%j has the label %s', (text, label) => {
  expect(labelOf(Buffer.from(text, 'latin1'))).toBe(label);
});

test('rows show the requests and answers of a connection of Redis, and the last of many', () => {
  const capture = captured([
    { ms: 0, text: '*3\r\n$4\r\nSADD\r\n$6\r\norders\r\n$3\r\n271\r\n' },
    { ms: 2, text: `${':1\r\n'.repeat(99)}-ERR full\r\n`, from: 1, to: 0, end: 1 },
    { ms: 4, text: ':1\r\n', from: 1, to: 0, end: 3 },
  ]);
  const parts = { capture, messages: messagesOf(capture, []), operations: [], blamed: new Set([]), logs: null };
  expect(withFields(timelineOf(parts), 0).map(({ text, format }) => [text, format])).toEqual([
    ['SADD orders 271', 'Redis'],
    [expect.stringMatching(/^\(integer\) 1; .* … \d+ more \(error\) ERR full$/), 'Redis'],
    [':1', undefined],
  ]);
});

test('a connection of HTTP/2 gets the port at which Wireshark expects it', () => {
  const packetOf = (text: string): Buffer => [...pcapngBlocks(captured([{ ms: 0, text }]))].at(-1) as Buffer;
  const destinationAt = 28 + 20 + 2;
  expect(['PRI * HTTP/2.0\r\n', 'hello'].map((text) => packetOf(text).readUInt16BE(destinationAt))).toEqual([
    80, 20_100,
  ]);
});

test('the page keeps the rows around its focus, and says that it has left out others', () => {
  const rows = Array.from({ length: 100_000 }, (_, atMs): Row => ({ atMs, kind: 'message', lane: 'n1', text: '' }));
  const { rows: kept, notes } = pageMessages(rows, [], 60_000);
  expect([kept[0]?.atMs, kept.at(-1)?.atMs]).toEqual([38_751, 63_750]);
  expect(notes).toEqual([expect.stringContaining('only the rows from 38.75 s to 63.75 s')]);
});
