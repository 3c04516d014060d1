import { expect, test } from 'vitest';
import type { Op } from '#checker';
import type { NemesisEvent } from '#nemesis';
import { logEvents } from './log-events.ts';
import type { PageData } from './page-data.ts';

const fault = { kind: 'kill', nodes: ['n1'] } as const;
const noOperations = { operations: { isBlamed: [] } } as unknown as PageData;

function textsOf(effective: boolean): readonly string[] {
  const events: readonly NemesisEvent[] = [
    { phase: 'inject', window: 0, fault, target: null },
    { phase: 'probe', window: 0, fault, when: 'injected', effective, evidence: '' },
    { phase: 'probe', window: 0, fault, when: 'before-heal', effective, evidence: '' },
    { phase: 'heal', window: 0, fault },
  ];
  const ops = events.map((value, at) => ({ process: 'nemesis', timeNs: at * 1e6, value }) as Op);
  return logEvents(ops, noOperations, []).map(({ atMs, text }) => `${atMs} ${text.split(':')[0]}`);
}

test('the log shows when a fault was injected, and when it was first proved', () => {
  expect(textsOf(true)).toEqual([
    '0 Fault 1 is being injected',
    '1 Fault 1 is proved to be in force',
    '3 Fault 1 is healed',
  ]);
  expect(textsOf(false)).toEqual(['0 Fault 1 is being injected', '3 Fault 1 is healed']);
});
