import { expect } from 'vitest';
import { test } from './testing/acceptance-test.ts';
import { addCachedStore, fixOfCachedStore, openLaptop } from './testing/laptop.ts';

const command =
  'npx ballotproof run register --system ./cached.yaml --nemesis partition:isolate@n1 --nemesis-interval 3 --time-limit 6 --rate 50 --seed 1';

test('a user repeats a failure in Docker, and sees it go with the fix', { tags: ['root', 'docker'] }, async ({
  shell,
}) => {
  const laptop = await openLaptop(shell);
  addCachedStore(laptop);
  const failed = await laptop.run(command, 1);
  expect(failed.stdout).toMatch(/^INVALID: Stale read/);

  const replay = /^Reproduce: (.*)$/m.exec(failed.stdout)?.[1] ?? expect.fail('no command is printed');
  const repeated = await laptop.run(replay, 1);
  expect(repeated.stdout).toMatch(/^INVALID: the failure came back in containers/);

  await laptop.run(fixOfCachedStore, 0);
  expect((await laptop.run(command, 0)).stdout).toMatch(/^VALID/);
});
