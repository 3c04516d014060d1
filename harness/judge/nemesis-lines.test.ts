import { expect, test } from 'vitest';
import type { WindowFault } from '#interfaces';
import { nemesisLines } from './nemesis-lines.ts';

const all = ['n1', 'n2', 'n3'];
const reported = (phase: 'inject' | 'healing', fault: WindowFault): readonly string[] => {
  const event = phase === 'inject' ? { phase, window: 0, fault, target: null } : { phase, window: 0, fault };
  return nemesisLines(event, all).map(({ nodes, words }) => `${nodes.join(' ')}: ${words}`);
};
const partition = { kind: 'partition', variant: 'isolate', grudge: { n2: ['n1'], n1: ['n2', 'clients'] } } as const;
const quorum: WindowFault = {
  kind: 'quorum',
  variant: 'exact',
  stages: [
    { name: 'the leader is mute', faults: [{ kind: 'pause', nodes: ['n1'] }], forMs: 100 },
    { name: 'an exact quorum', faults: [{ kind: 'kill', nodes: ['n1'] }, partition], forMs: null },
  ],
};

test('lines show each fault that starts, with its nodes', () => {
  expect(reported('inject', partition)).toEqual(['n1 n2 clients: cut off: n1→n2 n2→n1 clients→n1']);
  expect(reported('inject', { kind: 'pause', nodes: ['n1', 'n3'] })).toEqual(['n1: is paused', 'n3: is paused']);
  const skews = {
    n1: { kind: 'jump', offsetMs: -50 },
    n2: { kind: 'rate', rate: 1.1 },
    n3: { kind: 'strobe', offsetsMs: [-5, 7], everyMs: 60 },
  } as const;
  expect(reported('inject', { kind: 'clock', variant: 'bump', skews })).toEqual([
    'n1: clock is off by -50 ms',
    'n2: clock runs at 1.1',
    'n3: clock offset alternates between -5 ms and 7 ms every 60 ms',
  ]);
});

test('lines show each fault that ends; kills have no lines', () => {
  expect(reported('healing', partition)).toEqual(['n1 n2 clients: ended: cut off: n1→n2 n2→n1 clients→n1']);
  expect(reported('inject', { kind: 'kill', nodes: ['n1'] })).toEqual([]);
  expect(nemesisLines({ phase: 'heal-all' }, all)).toEqual([{ nodes: all, words: 'everything is healed', ends: true }]);
});

test('a quorum fault has lines for each stage', () => {
  expect(reported('inject', quorum)).toEqual(['n1 n2 n3: the leader is mute', 'n1: is paused']);
  const next = nemesisLines({ phase: 'stage', window: 0, stage: 'an exact quorum', fault: quorum }, all);
  expect(next.map(({ words }) => words)).toEqual(['an exact quorum', 'cut off: n1→n2 n2→n1 clients→n1']);
  expect(reported('healing', quorum)[0]).toBe('n1 n2 n3: ended: an exact quorum');
});
