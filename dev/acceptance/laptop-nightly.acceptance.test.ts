import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from 'vitest';
import { test } from './testing/acceptance-test.ts';
import { addCachedStore, openLaptop } from './testing/laptop.ts';

const options = '--nemesis-interval 3 --time-limit 6 --rate 50';
const broken = `run register --system ./cached.yaml --nemesis partition:isolate@n1 ${options}`;
const correct = `run register --system ./my-kv-compose.yaml --nemesis partition:isolate@node2 ${options} --op-timeout 1`;

test('a user gets a green and a red night in Docker', { tags: ['root', 'docker', 'compose'] }, async ({ shell }) => {
  const laptop = await openLaptop(shell);
  addCachedStore(laptop);
  const night = (name: string, command: string, status: number) => {
    writeFileSync(join(laptop.project, `${name}.yaml`), `time-limit: 50s\ntests:\n  - ${command}\n`);
    return laptop.run(`npx ballotproof nightly ${name}.yaml --store ${name}`, status);
  };

  const green = await night('green', correct, 0);
  expect(green.stdout).toMatch(/^GREEN/);
  const red = await night('red', broken, 1);
  expect(red.stdout).toMatch(/^RED: \d+ new finding[^]*^New: +Stale read/m);
});
