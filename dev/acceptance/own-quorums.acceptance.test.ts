import { expect } from 'vitest';
import { isShort, observe, test } from './testing/acceptance-test.ts';
import { expectResults, runRegister } from './testing/ballotproof.ts';

const example = '--system examples/systems/flexible-paxos.yaml --nemesis quorum --time-limit 30';

for (const environment of isShort ? ['process'] : ['process', 'docker']) {
  test(`the Flexible Paxos example is valid with 5/4/2 under quorum faults (${environment})`, async ({ shell }) => {
    const run = await runRegister(shell, `${example} --quorums 5/4/2`, environment);
    expect(run.status, expectResults(run).sentence).toBe(0);
  });

  test(`with the unsafe 5/2/2, its history or votes convict it within a minute (${environment})`, async ({ shell }) => {
    const [runs, convictedMin] = isShort ? [2, 1] : [5, 4];
    let convicted = 0;
    for (let seed = 1; seed <= runs; seed += 1) {
      const run = await runRegister(shell, `${example} --quorums 5/2/2 --unsafe-quorums --seed ${seed}`, environment);
      const { sentence, facts } = expectResults(run);
      observe(`seed ${seed}, ${Math.round(run.durationMs / 1000)} s: ${sentence}`);
      // A crash of a node is invalid too, but shows no second value.
      const hasViolation = facts.verdicts.some(({ verdict }) => verdict.kind === 'invalid');
      if (run.status === 1 && hasViolation && run.durationMs <= 60_000) convicted += 1;
    }
    expect(convicted).toBeGreaterThanOrEqual(convictedMin);
  });
}

test('etcd is valid under quorum faults, and every window is effective', { skip: isShort }, async ({ shell }) => {
  const run = await runRegister(shell, '--system etcd --nemesis quorum', 'docker');
  const { sentence, facts } = expectResults(run);
  expect.soft(run.status, sentence).toBe(0);
  expect.soft([...new Set(facts.windows.map(({ outcome }) => outcome))]).toEqual(['effective']);
});
