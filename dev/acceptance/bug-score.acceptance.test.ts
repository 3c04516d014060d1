import { expect } from 'vitest';
import { test } from './testing/acceptance-test.ts';

test('the hunts for planted bugs keep their score', { tags: ['simulator', 'go', 'python3'] }, async ({ shell }) => {
  const { status, stdout, stderr } = await shell.run('npm run bench -- bugs --score'.split(' '));
  expect(status, `${stdout}\n${stderr}`).toBe(0);
});
