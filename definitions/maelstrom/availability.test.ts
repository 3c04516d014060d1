import { expect, test } from 'vitest';
import { pairOps } from '#checker';
import { type TimedCall, timedHistory } from '../../harness/judge/testing/timed-history.ts';
import { availabilityVerdict } from './availability.ts';

const served: TimedCall = { at: 1, f: 'generate' };
const timedOut = (at: number, node: string): TimedCall => ({ at, node, f: 'generate', type: 'info', error: 'timeout' });

test.each<[string, readonly TimedCall[], string]>([
  ['a node that is down', [served, timedOut(6, 'n1')], 'valid'],
  ['another node', [served, timedOut(6, 'n2')], 'invalid'],
  ['a node that is back', [served, timedOut(11, 'n1')], 'invalid'],
  ['the only node that was asked', [timedOut(6, 'n1')], 'unknown'],
])('total availability with a timeout at %s', (_what, calls, kind) => {
  const ops = timedHistory(calls, [[5, 10]]);
  expect(availabilityVerdict(ops, pairOps(ops), 1).verdict.kind).toBe(kind);
});
