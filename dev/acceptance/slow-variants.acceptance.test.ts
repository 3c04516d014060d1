import { globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from 'vitest';
import { variantsVariable } from '../../cli/testing/slow-variants.ts';
import { longTest as test } from './testing/acceptance-test.ts';
import { projectDirectory } from './testing/shell.ts';

const files = globSync('**/*.long.test.ts', { cwd: projectDirectory, exclude: ['**/node_modules', 'store'] }).filter(
  (file) => readFileSync(join(projectDirectory, file), 'utf8').includes('/slow-variants.ts'),
);

for (const file of files)
  test(`${file} passes with its slow variants`, async ({ shell }) => {
    const env = { [variantsVariable]: 'yes', BALLOTPROOF_SKIPS: 'fail' };
    const { status, stdout, stderr } = await shell.run(['npm', 'run', 'test:long', '--', file], { env });
    expect(status, `${stdout}${stderr}`).toBe(0);
  });
