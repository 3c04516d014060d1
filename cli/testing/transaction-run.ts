import { expect } from 'vitest';
import type { AskedPaxosRun } from '../../cluster-node/system/plan/prepare-paxos-run.ts';
import { objections, simulatedRun } from './simulated-run.ts';

/** A short simulated run of transactions over lists. */
export function transactionRun(options: Partial<AskedPaxosRun>): ReturnType<typeof simulatedRun> {
  return simulatedRun('append', { timeLimit: '16', nemesisInterval: '5', ...options });
}

/** Checks that a run with this read mode is valid, and that its checker finds planted violations. */
export async function expectProof(reads: 'log' | 'index' | 'lease'): Promise<void> {
  const { judgement } = await transactionRun({ reads, nemesis: 'partition,kill,pause' });
  expect(objections(judgement)).toEqual([]);
  const { verdicts, selfTests } = judgement.facts;
  expect(verdicts.find(({ checker }) => checker === 'transactions')?.verdict.kind).toBe('valid');
  expect(selfTests.map(({ violation, outcome }) => `${violation}: ${outcome}`)).toEqual([
    'stale read of a list: convicted',
    'lost append: convicted',
    'swap of two appends: convicted',
  ]);
}
