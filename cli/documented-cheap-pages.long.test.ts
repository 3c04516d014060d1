import { describe, expect, test } from 'vitest';
import { documentedRuns, expectSteps } from './testing/documented-runs.ts';
import { pagesOf, stepsToRun } from './testing/documented-shares.ts';
import type { Step } from './testing/documented-steps.ts';

documentedRuns(pagesOf('cheap'));

describe('the test of a page', () => {
  const page = (commands: string, output: string): readonly Step[] =>
    stepsToRun('a.md', ['```', commands, '```', '', '```text', output, '```'].join('\n'));

  test('keeps the directory and the variables, and reads both streams in order', async (context) => {
    const steps = page('cd my-kv\nexport WORD=two\nls server.py\necho $WORD >&2\necho three', 'server.py\ntwo\nthree');
    expect((await expectSteps(steps, context)).printed).toBe('server.py\ntwo\nthree\n');
  });

  test.fails('fails on other output', (context) => expectSteps(page('echo one', 'two'), context));
  test.fails('fails on another exit status', (context) => expectSteps(page('echo one # INVALID', 'one'), context));
});
