import { expect, test } from 'vitest';
import { engineOrThrow } from '#harness/cluster';
import { expectSteps } from '../../cli/testing/documented-runs.ts';
import { stepsOf, typed, upTo } from './testing/guide-steps.ts';

// These parts of the guides need a project or a folder of their own. A user without root follows them in a fresh checkout.

const tags = ['root', 'docker', 'compose', 'simulator'];
const asUser = { isLiteral: true };

test('the engine is as new as those of users', { tags }, async () => {
  expect(Number.parseInt((await engineOrThrow()).version, 10)).toBeGreaterThanOrEqual(28);
});

test('the fixed store of the tutorial has a green night', { tags }, async (context) => {
  const makesProject = /^(?:npm install|cp -r|cd|sed|git init) /;
  const project = stepsOf('docs/tutorial.md').map((step) =>
    step.kind === 'file'
      ? step
      : typed(...step.commands.flatMap(({ command }) => (command.match(makesProject) ? command : []))),
  );
  const commit = typed('git add cached-kv kv.yaml', 'git commit --quiet --message Fix');
  await expectSteps([...project, commit, ...upTo('docs/nightly.md', 'nightly nightly.yaml')], context, asUser);
});

test('a Compose file gets a definition, and a hunt finds its bug', { tags }, async (context) => {
  await expectSteps([typed('cd examples/systems/visits'), ...upTo('docs/compose.md', 'hunt')], context, asUser);
});
