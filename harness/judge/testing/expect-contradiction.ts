import { expect } from 'vitest';
import type { AskedPaxosRun } from '../../../cluster-node/system/plan/prepare-paxos-run.ts';
import * as clients from './broken-clients.ts';
import { oneDirection } from './one-direction.ts';
import { type Sabotage, sabotagedRun } from './sabotaged-run.ts';

const asked: AskedPaxosRun = {
  environment: 'process',
  seed: '1',
  nodes: '3',
  timeLimit: '16',
  nemesisInterval: '5',
  nemesis: 'partition:halves,kill',
};

type Name =
  | 'answers are mixed up'
  | 'a retry gets a new number'
  | 'nothing is sent twice'
  | 'links are cut in one direction only';

const sabotages: Readonly<Record<Name, readonly [Sabotage, sentence: string]>> = {
  'answers are mixed up': [{ connect: clients.mixAnswers() }, 'with an answer that no node gave'],
  'a retry gets a new number': [{ connect: clients.renumberResends() }, 'commands that are missing from the history'],
  'nothing is sent twice': [{ connect: clients.neverResend() }, 'should have been sent more than once'],
  'links are cut in one direction only': [{ fault: (fault) => oneDirection(fault) }, 'is recorded as active, but'],
};

/** Runs processes with a broken harness, and expects their records to contradict it. */
export async function expectContradiction(name: Name): Promise<void> {
  const [sabotage, sentence] = sabotages[name];
  const { judgement } = await sabotagedRun('register', asked, sabotage);
  expect(judgement.verdict).toBe('unknown');
  expect(judgement.facts.contradictions.join('\n')).toContain(sentence);
}
