import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { exampleSystems, manual } from './testing/documented-definitions.ts';
import { expectSteps } from './testing/documented-runs.ts';
import { stepsToRun } from './testing/documented-shares.ts';

test('a user without root follows the tutorial, which finds, explains and fixes its bug', {
  tags: ['docker', 'simulator', 'python3'],
  timeout: 900_000,
}, async (context) => {
  const { cwd, printed } = await expectSteps(stepsToRun('docs/tutorial.md'), context, { isLiteral: true });
  expect(printed, 'the replay names the fault that is needed').toMatch(/^Trigger: +a partition/m);

  const shown =
    /```python\n([^]*?)```/.exec(manual.get('docs/tutorial.md') ?? '')?.[1] ?? expect.fail('no bug is shown');
  expect(readFileSync(join(exampleSystems, 'cached-kv/server.py'), 'utf8')).toContain(shown);
  expect(readFileSync(join(cwd, 'cached-kv/server.py'), 'utf8')).not.toContain(shown);
});
