import { expect, test } from 'vitest';
import { newMessage } from './message.ts';
import { MessageLoop } from './message-loop.ts';

const message = newMessage('n0', 'n1', { type: 'ping' });

/** Two nodes take turns, and each message arrives at once. `gapMs`: the time before a round. Returns the cause, if they are stopped. */
function exchange(gapMs: (round: number) => number, isAnswered = (_round: number): boolean => false): string | null {
  const loop = new MessageLoop(2);
  for (let round = 0, nowMs = 0; round < 100_000; round++) {
    loop.advance((nowMs += gapMs(round)) * 1e6);
    const cause = loop.sent(`n${round % 2}`, message);
    if (cause !== null) return cause;
    loop.arrived(`n${(round + 1) % 2}`);
    if (isAnswered(round)) loop.answered();
  }
  return null;
}

test('nodes that pass a message on for ever are stopped, also if they answer some requests', () => {
  expect(exchange(() => 0.1)).toMatch(/^n\d sends messages in a loop.* in 4\.4 s of virtual time.*"type":"ping"/);
  expect(
    exchange(
      () => 0.1,
      (round) => round % 1000 === 0,
    ),
  ).not.toBeNull();
});

test('long exchanges that end are no loop', () => {
  expect(exchange((round) => (round % 30_000 === 0 ? 1 : 0.1))).toBeNull();
});

test('a hundred messages for each answered request are no loop', () => {
  expect(
    exchange(
      () => 0.1,
      (round) => round % 100 === 0,
    ),
  ).toBeNull();
});

test('gossip is no loop, although the network is never quiet', () => {
  const loop = new MessageLoop(2);
  loop.sent(null, message);
  const causes = Array.from({ length: 10_000 }, (_, tick) => {
    loop.advance(tick * 1e6);
    const gossip = loop.sent('n0', message);
    loop.arrived('n1');
    const answers = Array.from({ length: 10 }, () => loop.sent('n1', message));
    return [gossip, ...answers];
  });
  expect(new Set(causes.flat())).toEqual(new Set([null]));
});
