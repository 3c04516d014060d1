import { expect, test } from 'vitest';
import { asValue, type Effect, type Message, type ReplicaEvent, roundOf } from '#cluster-node';
import { HeldMessages } from './held-messages.ts';
import type { ReceiverEvent } from './sim-scenario.ts';

const value = asValue('x');
const vote: Message = { kind: 'phase2b', round: roundOf(1, 0, 1), instance: 5, value };
const tick: ReplicaEvent = { kind: 'timer', timer: 'tick' };
const asks = (number: number, instance: number): Effect => ({
  kind: 'send',
  to: 1,
  message: { kind: 'phase1a-instance', round: roundOf(number, 0, 2), instance },
});
const begins = (number: number): Effect => ({
  kind: 'persist',
  record: { kind: 'began', round: roundOf(number, 0, 0) },
});

/** The steps of node 0, then healing. */
const steps = {
  'its round': (held) => held.onStepped(0, tick, [begins(1)]),
  'a round of another node': (held) => held.onStepped(1, tick, [begins(9)]),
  'a recovery of another instance': (held) => held.onStepped(0, tick, [asks(1, 4)]),
  'the recovery of its instance': (held) => held.onStepped(0, tick, [asks(1, 5)]),
  'the next round': (held) => held.onStepped(0, tick, [begins(2), asks(2, 4)]),
  'its instance in the next round': (held) => held.onStepped(0, tick, [asks(2, 5)]),
  'a start': (held) => held.onStepped(0, { kind: 'start' }, []),
  healing: (held) => held.heal(),
} satisfies Record<string, (held: HeldMessages) => void>;

/** The steps that deliver a message to node 0. */
function deliveredBy(until: ReceiverEvent, names = Object.keys(steps)): readonly string[] {
  const held = new HeldMessages(2, () => {});
  const delivered: string[] = [];
  let step = '';
  const fate = held.fateOf(0, vote, { kind: 'hold-back', until, afterMs: 0, copy: false });
  if (fate?.kind === 'keep') fate.keep(() => delivered.push(step));
  for (const [name, perform] of Object.entries(steps)) {
    step = name;
    if (names.includes(name)) perform(held);
  }
  return delivered;
}

test.each([
  ['later-round', 'the recovery of its instance'],
  ['same-instance', 'its instance in the next round'],
  ['restart', 'a start'],
] as const)('a vote that is held until %s arrives once, after %s', (until, step) => {
  expect(deliveredBy(until)).toEqual([step]);
});

test('the answer to a read arrives when its receiver uses the number again', () => {
  const held = new HeldMessages(2, () => {});
  const delays: number[] = [];
  const action = { kind: 'hold-back', until: 'same-instance', afterMs: 3, copy: true } as const;
  const fate = held.fateOf(0, { kind: 'read-index', id: 7, instance: 5 }, action);
  if (fate?.kind === 'keep') fate.keep((afterMs) => delays.push(afterMs));
  const reads = (id: number): Effect => ({ kind: 'send', to: 1, message: { kind: 'read-request', id } });
  held.onStepped(0, tick, [reads(6), asks(2, 5)]);
  expect(delays).toEqual([]);
  held.onStepped(0, tick, [reads(7)]);
  expect(delays).toEqual([3]);
});

test('healing delivers the messages that are still held', () => {
  expect(deliveredBy('restart', ['healing'])).toEqual(['healing']);
});
