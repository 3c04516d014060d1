import { expect, test } from 'vitest';
import { UsageError } from '#foundation';
import { mutantsCommand } from './mutants.ts';

const given = { directed: true, seeds: '5000', clientSeeds: '300', controlSeeds: '50', tries: '3', store: 'store' };

test.each([
  ['a name that no mutant has', { only: 'amnesa' }, '--only "amnesa" is unknown; did you mean "amnesia"?'],
  ['a bug that the node cannot have', { only: '8,43' }, '--only 43: bug 43 has no mutant'],
  ['a bug that nobody has named', { only: '99' }, '--only 99: there is no bug 99; docs/paxos/protocol-bugs.md lists '],
  ['seeds that are no number', { seeds: 'many' }, '--seeds takes a whole number from 1'],
  ['an environment that is none', { environment: 'vagrant' }, '--environment'],
  ['a swarm of real nodes', { environment: 'process', swarm: true }, '--swarm works only in the simulator'],
  ['no tries', { environment: 'process', tries: '0' }, '--tries takes a whole number from 1'],
  ['no workers', { workers: '0' }, '--workers takes a whole number from 1'],
])('%s is rejected with a one-line error', async (_what, wrong, line) => {
  const refused = mutantsCommand({ ...given, ...wrong });
  await expect(refused).rejects.toThrow(UsageError);
  await expect(refused).rejects.toThrow(line);
});
