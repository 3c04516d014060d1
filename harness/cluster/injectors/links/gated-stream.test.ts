import { expect, test } from 'vitest';
import { HeldMessages } from '#nemesis';
import { GatedStream } from './gated-stream.ts';

test('the end of a stream waits for its last held chunk', () => {
  const gate = new HeldMessages(() => undefined);
  const stream = new GatedStream(gate, { from: 'n1', to: 'n2' });
  const arrived: string[] = [];
  gate.hold([]);
  for (const chunk of ['a', 'b']) stream.send(() => arrived.push(chunk));
  stream.end(() => arrived.push('end'));
  gate.pass({ from: ['n1'], to: ['n2'], upTo: 1 });
  expect(arrived).toEqual(['a']);
  gate.open();
  expect(arrived).toEqual(['a', 'b', 'end']);
});
