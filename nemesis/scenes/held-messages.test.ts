import { expect, test } from 'vitest';
import { HeldMessages } from './held-messages.ts';

const link = { from: ['n1'], to: ['n2'] };

/** A gate that holds the messages 1 to 3 from n1 to n2, each on the given connection. */
function holding(...connections: (object | null)[]) {
  const arrived: number[] = [];
  const gate = new HeldMessages(() => {});
  gate.hold([]);
  for (const [place, connection] of connections.entries())
    gate.add({ from: 'n1', to: 'n2', connection, deliver: () => arrived.push(place + 1) });
  return { gate, arrived };
}

test('a connection keeps its order and repeats nothing, but another one may overtake it', () => {
  const [slow, fast] = [{}, {}];
  const { gate, arrived } = holding(slow, fast, fast);
  gate.pass({ ...link, after: 2, repeat: 'twice' });
  gate.pass({ ...link, repeat: 'again' });
  expect(arrived).toEqual([2, 3, 1]);
});

test('datagrams overtake each other, and arrive twice or again', () => {
  const { gate, arrived } = holding(null, null, null);
  expect(gate.pass({ ...link, after: 2, repeat: 'twice' })).toEqual({ messages: 2, copies: 1 });
  gate.pass({ ...link, upTo: 1 });
  gate.pass({ ...link, upTo: 2, repeat: 'again' });
  expect(arrived).toEqual([3, 3, 1, 1, 2]);
});

test('messages wait until both of their nodes talk, or the gate opens', () => {
  const { gate, arrived } = holding(null);
  gate.hold(['n1', 'n3']);
  expect([gate.holds('n1', 'n3'), gate.holds('n1', 'n2'), gate.waiting(['n1']).newest]).toEqual([
    false,
    true,
    { n2: 1 },
  ]);
  gate.open();
  expect([gate.holds('n1', 'n2'), arrived]).toEqual([false, [1]]);
});
