import { expect, test } from 'vitest';
import type { AskedPaxosRun } from '../../systems/paxos/plan/prepare-paxos-run.ts';
import * as clients from './testing/broken-clients.ts';
import { oneDirection } from './testing/one-direction.ts';
import { type Sabotage, sabotagedRun } from './testing/sabotaged-run.ts';

const asked: AskedPaxosRun = {
  environment: 'process',
  seed: '1',
  nodes: '3',
  timeLimit: '16',
  nemesisInterval: '5',
  nemesis: 'partition:halves,kill',
};

const sabotages: Readonly<Record<string, readonly [Sabotage, sentence: string]>> = {
  'answers are mixed up': [{ connect: clients.mixAnswers() }, 'with an answer that no node gave'],
  'a retry gets a new number': [{ connect: clients.renumberResends() }, 'commands that are missing from the history'],
  'nothing is sent twice': [{ connect: clients.neverResend() }, 'should have been sent more than once'],
  'links are cut in one direction only': [{ fault: (fault) => oneDirection(fault) }, 'is recorded as active, but'],
};

test.each(Object.entries(sabotages))('real nodes contradict a broken harness: %s', async (_, [sabotage, sentence]) => {
  const { judgement } = await sabotagedRun('register', asked, sabotage);
  expect(judgement.verdict).toBe('unknown');
  expect(judgement.facts.contradictions.join('\n')).toContain(sentence);
});
