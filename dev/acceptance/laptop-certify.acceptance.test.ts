import { readFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { expect } from 'vitest';
import type { Certificate } from '#rollout';
import { test } from './testing/acceptance-test.ts';
import { openLaptop } from './testing/laptop.ts';

const certify = 'npx ballotproof quorum certify --system ./flexible-paxos.yaml --seed 1';

test('a user tests a quorum setting in Docker', { tags: ['root', 'docker'] }, async ({ shell }) => {
  const { project, run } = await openLaptop(shell);
  expect((await run(`${certify} 5/3/2 --today 5/3/3`, 1)).stdout).toMatch(/^DO NOT: the quorums are unsafe/);

  // A whole certificate takes many minutes, so this one ends without all its evidence.
  const { stdout } = await run(`${certify} 3/2/2 --today none --time-limit 60s`, 2);
  expect(stdout).toMatch(/^NOT ENOUGH EVIDENCE[^]*^Not tested: /m);
  const page = /^Page: (.*)\.html$/m.exec(stdout)?.[1] ?? expect.fail('no page is named');
  const { trials, notCovered } = JSON.parse(readFileSync(resolve(project, `${page}.json`), 'utf8')) as Certificate;
  expect(notCovered).toContainEqual(expect.stringContaining('drawn message schedules (this machine cannot simulate'));
  const valid = trials.filter(({ verdict }) => verdict === 'valid');
  const plans = valid.map(({ directory = '' }) => readFileSync(join(resolve(project, directory), 'plan.json'), 'utf8'));
  expect(new Set(plans.map((plan) => (JSON.parse(plan) as { environment: string }).environment))).toEqual(
    new Set(['docker']),
  );
});
