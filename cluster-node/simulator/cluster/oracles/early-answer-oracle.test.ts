import { expect, test } from 'vitest';
import { encodeCommand } from '#cluster-node';
import { AgreementOracle } from './agreement-oracle.ts';
import { judgeAnswer } from './early-answer-oracle.ts';
import { QuorumMasks } from './quorum-masks.ts';
import { RoundSettings } from './round-settings.ts';

const write = encodeCommand({
  client: 'c',
  sequence: 1,
  acknowledged: 1,
  operation: { f: 'write', key: 'k', value: 1 },
});
const read = encodeCommand({ client: 'c', sequence: 2, acknowledged: 2, operation: { f: 'read', key: 'k' } });
const ok = { kind: 'ok', value: 1 } as const;

function agreementWith(voters: readonly number[]): AgreementOracle {
  const agreement = new AgreementOracle(
    new RoundSettings(new QuorumMasks({ kind: 'cardinality', nodes: 3, phase1: 2, classic: 2, fast: null })),
    ['n1', 'n2', 'n3'],
  );
  for (const node of voters) agreement.onDurable(node, { kind: 'vote', instance: 1, round: 128, value: write });
  return agreement;
}

test('a client may receive ok only after a quorum of votes is synced', () => {
  expect(() => judgeAnswer({ node: 'n1', value: write, outcome: ok }, 'log', agreementWith([0, 1]))).not.toThrow();
  expect(() => judgeAnswer({ node: 'n1', value: write, outcome: ok }, 'log', agreementWith([0]))).toThrow('n1 answers');
});

test('a logged rejection also needs synced votes, but an "unavailable" answer does not', () => {
  const rejected = { kind: 'rejected', reason: 'cas-mismatch', value: 1 } as const;
  const unavailable = { kind: 'unavailable', reason: 'busy' } as const;
  expect(() => judgeAnswer({ node: 'n1', value: write, outcome: rejected }, 'log', agreementWith([]))).toThrow(
    'answers',
  );
  expect(() => judgeAnswer({ node: 'n1', value: write, outcome: unavailable }, 'log', agreementWith([]))).not.toThrow();
});

test('a read needs votes only if reads go through the log', () => {
  expect(() => judgeAnswer({ node: 'n1', value: read, outcome: ok }, 'log', agreementWith([]))).toThrow('answers');
  expect(() => judgeAnswer({ node: 'n1', value: read, outcome: ok }, 'index', agreementWith([]))).not.toThrow();
});

test('a rejected cas must have found a different value', () => {
  const cas = encodeCommand({
    client: 'c',
    sequence: 3,
    acknowledged: 3,
    operation: { f: 'cas', key: 'k', from: 1, to: 2 },
  });
  const agreement = agreementWith([0, 1]);
  for (const node of [0, 1]) agreement.onDurable(node, { kind: 'vote', instance: 2, round: 128, value: cas });
  const refusing = (value: number) => (): void =>
    judgeAnswer(
      { node: 'n1', value: cas, outcome: { kind: 'rejected', reason: 'cas-mismatch', value } },
      'log',
      agreement,
    );
  expect(refusing(7)).not.toThrow();
  expect(refusing(1)).toThrow('n1 refuses');
});
