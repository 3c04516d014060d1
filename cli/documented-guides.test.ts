import { expect, test } from 'vitest';
import { manual } from './testing/documented-definitions.ts';
import { codeBlocks, documentedSteps } from './testing/documented-steps.ts';

/** The only other page directly in `docs` is the index. */
const isGuide = (page: string): boolean => /^docs\/(?!README\.md)[^/]+$/.test(page);

test('in a guide, each block of Ballotproof commands is followed by its output', () => {
  const bare = [...manual]
    .filter(([page]) => isGuide(page))
    .flatMap(([page, content]) => documentedSteps(page, content))
    .flatMap((step) =>
      step.kind === 'script' && step.output === null
        ? `${step.place}: ${step.commands.map(({ command }) => command).join('; ')}`
        : [],
    )
    .filter((block) => block.includes('npx ballotproof '));
  expect(bare, 'put a "text" block directly after the commands').toEqual([]);
});

test('no block of commands in the README is exempt from its test', () => {
  const readme = manual.get('README.md') ?? '';
  const shown = codeBlocks(readme).filter(({ language }) => !['text', 'yaml'].includes(language));
  const tested = documentedSteps('README.md', readme).flatMap((step) =>
    step.kind === 'script' && !step.isNotRun && !step.isVarying ? step.place : [],
  );
  expect(tested).toEqual(shown.map(({ line }) => `README.md:${line}`));
});
