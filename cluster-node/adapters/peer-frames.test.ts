import { expect, test } from 'vitest';
import type { Message } from '../protocol/messages.ts';
import { roundOf } from '../protocol/round.ts';
import { asValue } from '../protocol/value.ts';
import { peerFrames } from './peer-frames.ts';
import { messagesPerFrameMax, peerFrameBytesMax } from './peer-protocol.ts';

const round = roundOf(2, 0, 1);

function votes(count: number, value: string): readonly Message[] {
  return Array.from({ length: count }, (_, instance) => ({ kind: 'phase2b', round, instance, value: asValue(value) }));
}

test('a frame contains the messages as JSON', () => {
  const messages = votes(3, 'ä"');
  expect([...peerFrames(messages)]).toEqual([{ json: JSON.stringify(messages), messages: 3 }]);
  expect([...peerFrames([])]).toEqual([]);
});

test('many messages need several frames', () => {
  const frames = [...peerFrames(votes(2 * messagesPerFrameMax + 1, ''))];
  expect(frames.map(({ messages }) => messages)).toEqual([messagesPerFrameMax, messagesPerFrameMax, 1]);
});

test('large messages are split across frames that each fit the limit of the receiver', () => {
  const messages = votes(20, '€'.repeat(1_000_000));
  const frames = [...peerFrames(messages)];
  expect(Math.max(...frames.map(({ json }) => Buffer.byteLength(json)))).toBeLessThan(peerFrameBytesMax);
  expect(frames.flatMap(({ json }): unknown => JSON.parse(json))).toEqual(messages);
});

test('a message above the size limit for a batch is sent in its own frame', () => {
  const large = votes(1, 'x'.repeat(peerFrameBytesMax / 2));
  const frames = [...peerFrames([...votes(2, ''), ...large, ...votes(1, '')])];
  expect(frames.map(({ messages }) => messages)).toEqual([2, 1, 1]);
});
