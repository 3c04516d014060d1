import { globSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { entryGroups } from './bundle.mjs';
import { projectRoot } from './run-program.mjs';

test('every module that the program references by file name has a bundle', () => {
  const exclude = ['node_modules', 'dist', 'store'];
  const sources = globSync('**/*.ts', { cwd: projectRoot, exclude }).filter((path) => !path.includes('.test.'));
  const named = sources.flatMap((path) =>
    [...readFileSync(`${projectRoot}/${path}`, 'utf8').matchAll(/\bmoduleUrl\('([^']+)'\)/g)].map(
      ([, module]) => module,
    ),
  );
  expect(named).toContain('checker/check-worker.ts');
  expect(entryGroups.flat()).toEqual(expect.arrayContaining(named));
});
