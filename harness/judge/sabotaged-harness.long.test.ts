import { describe, expect, test } from 'vitest';
import type { AskedPaxosRun } from '../../cluster-node/system/plan/prepare-paxos-run.ts';
import * as clients from './testing/broken-clients.ts';
import { oneDirection } from './testing/one-direction.ts';
import { type Sabotage, sabotagedRun } from './testing/sabotaged-run.ts';

const asked: AskedPaxosRun = {
  seed: '1',
  rate: '80',
  nodes: '3',
  timeLimit: '16',
  nemesisInterval: '5',
  nemesis: 'partition,kill',
};

/** Most mistakes show without faults, or in the first window. */
const calm = { nemesis: 'none', timeLimit: '2' };
const oneWindow = (nemesis: string): Partial<AskedPaxosRun> => ({ nemesis, timeLimit: '5' });

const smallest = { kind: 'cardinality', phase1: 1, classic: 1, fast: 1 } as const;

/** Each breaks one part of the harness. The nodes are correct, so the run shows nothing about them. */
const sabotages: Readonly<Record<string, readonly [Sabotage, sentence: string, Partial<AskedPaxosRun>?]>> = {
  'operations without a response are reported as never sent': [
    { connect: clients.timeoutsFail() },
    'definitely failed, but a node got them',
  ],
  'nothing is sent twice': [{ connect: clients.neverResend() }, 'should have been sent more than once'],
  'a retry gets a new number': [{ connect: clients.renumberResends() }, 'commands that are missing from the history'],
  'two keys are one': [{ connect: clients.mergeKeys() }, 'reached the nodes with different contents', calm],
  'reads come from a cache of the clients': [
    { connect: clients.cacheReads() },
    'succeeded without having reached a node',
    calm,
  ],
  'answers are mixed up': [{ connect: clients.mixAnswers() }, 'with a response that no node gave', calm],
  'rejections are reported as successes': [
    { connect: clients.ignoreRejections() },
    'with a response that no node gave',
  ],
  'all clients speak to one node': [{ connect: clients.oneNode }, 'reached different nodes than recorded', calm],
  'clients do not wait for their responses': [
    { connect: clients.impatient },
    'ms timeout, starting with operation',
    calm,
  ],
  'links are cut in one direction only': [
    { fault: (fault) => oneDirection(fault) },
    'window 1 (partition) is recorded as active, but',
    oneWindow('partition:halves'),
  ],
  'the leader is always n1': [
    { status: (report) => ({ ...report, leads: report.node === 'n1' }) },
    'is recorded as a fault on the leader n1, but',
    { nemesis: 'kill@leader' },
  ],
  'killed nodes go on': [{ fault: () => null }, 'is recorded as active, but', oneWindow('kill')],
  'paused nodes go on': [{ fault: () => null }, 'kept working', oneWindow('pause')],
  'messages do not suffer on bad links': [
    { fault: () => null },
    'the messages on its links were not affected',
    { nemesis: 'link:loss,link:delay' },
  ],
  'faults are not healed': [{ heals: false }, 'is recorded as healed, but', { nemesis: 'kill@one,pause@one' }],
  'all digests are the same': [{ digest: () => 'abc' }, 'that does not match its log', calm],
  'nodes are started with quorums that are too small': [
    { nodes: (plan) => ({ ...plan, unsafeQuorums: true, quorums: { ...smallest, nodes: plan.nodes.length } }) },
    'was started with',
    calm,
  ],
  'nodes are started with other reads': [
    { nodes: (plan) => ({ ...plan, reads: 'index' }) },
    'was started with --reads index instead of log',
    calm,
  ],
  'fast rounds are never begun': [{ nodes: withoutFastRounds }, 'fast rounds are on', calm],
};

describe('a broken harness never yields a verdict', () => {
  test.each(Object.entries(sabotages))('%s', async (_, [sabotage, sentence, options]) => {
    const { judgement } = await sabotagedRun('register', { ...asked, ...options }, sabotage);
    expect(judgement.verdict).toBe('unknown');
    expect(judgement.findings.map((finding) => finding.sentence).join('\n')).toContain(sentence);
  });
});

test.each([calm, oneWindow('kill')])(
  'with a sound harness, a run with %j is long enough to be valid',
  async (options) => {
    expect((await sabotagedRun('register', { ...asked, ...options })).judgement.verdict).toBe('valid');
  },
);

function withoutFastRounds<Plan extends Parameters<NonNullable<Sabotage['nodes']>>[0]>(plan: Plan): Plan {
  const { quorums } = plan;
  return {
    ...plan,
    protocol: 'flexible',
    quorums: quorums.kind === 'cardinality' ? { ...quorums, fast: null } : quorums,
  };
}
