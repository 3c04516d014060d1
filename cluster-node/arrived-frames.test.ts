import { expect, test } from 'vitest';
import { ArrivedFrames } from './arrived-frames.ts';
import { decodeInputs, headLine } from './input-codec.ts';
import { InputLines } from './input-lines.ts';
import type { PeerBundle } from './ports.ts';
import type { ReplicaEvent } from './protocol/effects.ts';
import type { Message } from './protocol/messages.ts';

const messages: readonly Message[] = [1, 2, 3].map((from) => ({ kind: 'learn', from }));
// from another implementation: with spaces and a line break
const text = JSON.stringify(messages).replaceAll(':', ' : ').replace(',', ',\n');
const bytes = Buffer.from(`before${text}behind`);
const bundle: PeerBundle = { from: 1, messages, frame: { bytes, start: 6, end: 6 + text.length } };
const delivered: readonly ReplicaEvent[] = messages.map((message) => ({ kind: 'message', from: 1, message }));
const before: ReplicaEvent = { kind: 'timer', timer: 'tick' };

test('a fully delivered frame is found once, at its first event', () => {
  const arrived = new ArrivedFrames();
  arrived.arrived(bundle);
  expect(arrived.takeAt([before, ...delivered, before], 0)).toBeNull();
  expect(arrived.takeAt([before, ...delivered, before], 1)).toBe(bundle);
  expect(arrived.takeAt([before, ...delivered, before], 1)).toBeNull();
});

test.each<[string, readonly ReplicaEvent[], Partial<PeerBundle>]>([
  ['with a message dropped by a full inbox', delivered.toSpliced(1, 1), {}],
  ['that continues in a later batch', delivered.slice(0, 2), {}],
  ['with an invalid message at its end', delivered, { frame: null }],
])('a frame %s is not found', (_, events, changed) => {
  const arrived = new ArrivedFrames();
  arrived.arrived({ ...bundle, ...changed });
  expect(arrived.takeAt(events, 0)).toBeNull();
});

test('a frame is found after an incomplete one, and after messages without a known frame', () => {
  const arrived = new ArrivedFrames();
  const others = messages.map((message) => ({ ...message }));
  const next: PeerBundle = { from: 2, messages: others, frame: bundle.frame };
  const nextDelivered: readonly ReplicaEvent[] = others.map((message) => ({ kind: 'message', from: 2, message }));
  arrived.arrived(bundle);
  arrived.arrived(next);
  expect(arrived.takeAt(delivered.slice(0, 2), 0)).toBeNull();
  const rest = [...delivered.slice(2), before, ...nextDelivered];
  expect([0, 1, 2].map((at) => arrived.takeAt(rest, at))).toEqual([null, null, next]);
});

test('copied bytes and newly encoded ones are decoded to the same inputs', () => {
  const events = [before, ...delivered, before];
  const times = { nowMs: 1, wallMs: 2, checksum: 3, failure: null };
  const arrived = new ArrivedFrames();
  arrived.arrived(bundle);
  for (const known of [arrived, null]) {
    const lines = new InputLines();
    lines.add(headLine({ node: 'n1', incarnation: 1 }));
    lines.addBatch(0, events, times, known);
    const frame = lines.takeFrame();
    expect(frame.includes(text)).toBe(known !== null);
    expect(decodeInputs(frame)?.batches).toEqual([{ ...times, events }]);
  }
});
