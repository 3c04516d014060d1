import { join } from 'node:path';
import { expect } from 'vitest';
import { isShort, test } from './testing/acceptance-test.ts';
import { projectDirectory } from './testing/shell.ts';

/** Unsafe sizes, each followed by its safe neighbours. */
const groups = [
  ['4/2/2', '4/3/2', '4/2/3'],
  ['5/3/3/3', '5/3/3/4', '5/5/3/3'],
  ['3/2/2/2', '3/2/2/3', '3/3/2/2'],
  ['4/4/1/2', '4/4/1/3'],
];

test('the same search finds two chosen values for unsafe sizes, and none for their safe neighbours', async ({
  shell,
}) => {
  const command = [process.execPath, join(projectDirectory, 'cluster-node/specification/main.ts'), '--seed', '2'];
  for (const group of isShort ? groups.slice(0, 1) : groups) {
    for (const [index, sizes] of group.entries()) {
      const { status, stdout, stderr } = await shell.run([...command, '--samples', isShort ? '500' : '5000', sizes]);
      expect.soft(status, `${stdout}${stderr}`).toBe(index === 0 ? 1 : 0);
    }
  }
});
