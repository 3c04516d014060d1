import { expect } from 'vitest';
import { isShort, test } from './testing/acceptance-test.ts';
import { expectResults, runRegister } from './testing/ballotproof.ts';

const settings = [
  '--nodes 5 --phase1 3 --classic 3 --fast 4',
  '--nodes 10 --phase1 8 --classic 3 --fast 7',
  '--nodes 9 --phase1 8 --classic 5 --fast 6',
];

/** A tight event is a decision that would have failed with one vote less. */
test('three settings are valid under quorum-targeted faults, with tight events in classic and fast rounds', async ({
  shell,
}) => {
  const [environment, timeLimit] = isShort ? ['process', 30] : ['docker', 60];
  for (const sizes of isShort ? settings.slice(0, 1) : settings) {
    const options = `${sizes} --protocol fast-flexible --nemesis quorum --time-limit ${timeLimit} --seed 7`;
    const run = await runRegister(shell, options, environment);
    const { sentence, facts } = expectResults(run);
    expect.soft(run.status, sentence).toBe(0);
    expect.soft(facts.tight.classic, 'tight events in classic rounds').toBeGreaterThan(0);
    expect.soft(facts.tight.fast, 'tight events in fast rounds').toBeGreaterThan(0);
  }
});
