import { describe, expect, test } from 'vitest';
import { asValue, type TraceEvent } from '#cluster-node';
import type { SimEvent } from '../cluster/sim-event.ts';
import { Coverage } from './coverage.ts';

const round = 129;
const traced = (trace: TraceEvent): SimEvent => ({ kind: 'trace', node: 0, trace });
const roundEvent = (what: Extract<TraceEvent, { kind: 'round' }>['what']): SimEvent =>
  traced({ kind: 'round', round, roundKind: 'fast', what });
const recovery = traced({ kind: 'recovery', round, instance: 3 });

/** A leader with an open fast round, in which it recovers an instance. */
function inMidRecovery(): Coverage {
  const coverage = new Coverage('log');
  for (const event of [roundEvent('began'), roundEvent('led'), roundEvent('opened-fast'), recovery])
    coverage.observe(event);
  return coverage;
}

describe('a leader with an open fast round and a recovery', () => {
  test('is deposed during the recovery', () => {
    const coverage = inMidRecovery();
    coverage.observe(roundEvent('deposed'));
    expect(coverage.counts).toMatchObject({ 'deposed in mid-recovery': 1 });
  });

  test('abandons the round by beginning another, and opens it as a fast round', () => {
    const coverage = inMidRecovery();
    for (const event of [roundEvent('began'), roundEvent('led'), roundEvent('opened-fast')]) coverage.observe(event);
    expect(coverage.counts).toMatchObject({ 'back to classic': 1, 'back to fast': 1 });
  });

  test('counts as neither if it crashes, begins another round and is then deposed', () => {
    const coverage = inMidRecovery();
    coverage.observe({ kind: 'crashed', node: 0, append: 'idle' });
    for (const event of [roundEvent('began'), roundEvent('led'), roundEvent('deposed')]) coverage.observe(event);
    expect(coverage.counts).toMatchObject({ crash: 1, 'round begun': 2 });
    expect(coverage.counts).not.toHaveProperty('deposed in mid-recovery');
    expect(coverage.counts).not.toHaveProperty('back to classic');
  });
});

test('more than twenty missed decisions in one message count as a long catch-up', () => {
  const coverage = new Coverage('log');
  for (const count of [20, 21]) {
    const entries = Array.from({ length: count }, (_, index) => [index + 1, asValue('x')] as const);
    const message = { kind: 'chosen', entries, next: count + 1 } as const;
    coverage.observe({ kind: 'delivered', from: 0, to: 1, message, sentAtMs: 0, isTakenIn: true, hash: 0 });
  }
  expect(coverage.counts).toEqual({ 'catch-up': 2, 'long catch-up': 1 });
});
