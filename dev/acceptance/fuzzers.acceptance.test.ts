import { expect } from 'vitest';
import { test } from './testing/acceptance-test.ts';

test.for(['checker --count 3000', 'history --seconds 10'])(
  '"npm run fuzz -- %s" finds nothing',
  async (words, { shell }) => {
    const { status, stdout, stderr } = await shell.run(`npm run fuzz -- ${words} --seed 1`.split(' '));
    expect(status, `${stdout}\n${stderr}`).toBe(0);
  },
);
