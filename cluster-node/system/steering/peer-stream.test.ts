import { expect, test } from 'vitest';
import { encodeFrame } from '#cluster-node';
import { paxosSteering } from './paxos-steering.ts';

const hello = { kind: 'hello', role: 'peer' };
const chosen = (next: number): Readonly<{ kind: string; next: number }> => ({ kind: 'chosen', next });

test('a batched frame is split into single messages, and a hello is unchanged', () => {
  const bytes = Buffer.concat([encodeFrame(hello), encodeFrame([chosen(1), chosen(2)])]);
  expect(paxosSteering.newStream().push(bytes)).toEqual([
    { kind: 'frame', bytes: encodeFrame(hello) },
    { kind: 'message', message: chosen(1) },
    { kind: 'message', message: chosen(2) },
  ]);
  expect(paxosSteering.newStream().push(paxosSteering.encode(chosen(3)))).toEqual([
    { kind: 'message', message: chosen(3) },
  ]);
});

test.each([
  ['a frame over the limit', Buffer.from([0x7f, 0, 0, 0])],
  ['a message without a kind', encodeFrame([{}])],
])('no node would send %s', (_what, bytes) => {
  expect(paxosSteering.newStream().push(bytes)).toBeNull();
});
