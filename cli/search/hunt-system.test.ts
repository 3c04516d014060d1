import { expect, test } from 'vitest';
import { callBallotproof } from '../testing/call-ballotproof.ts';

test.each([
  ['--system etcd --mutant no-k2a', '--mutant works only for the built-in node'],
  ['--system etcd --seed-limit 1m', '--seed-limit works only for the built-in node'],
  ['--system etcd scenario.json', 'scenario.json and --system cannot be combined'],
  ['--system etcd --set raeds=serializable', 'did you mean "reads"?'],
  ['--system rabbitmq --environment process', 'rabbitmq cannot run as'],
  ['--system etcd --workers 2', '--workers needs --environment sim'],
  ['--system etcd --nemesis partiton', 'did you mean "partition"?'],
  ['--workload bank', '--workload works only for a defined system'],
  ['--system paxos --nemesis kill', '--nemesis works only for a defined system'],
])('hunt %s is refused', async (options, message) => {
  const { status, stderr } = await callBallotproof('hunt', ...options.split(' '));
  expect([status, stderr]).toEqual([254, expect.stringContaining(message)]);
});
