import { expect, test } from 'vitest';
import { manual } from './testing/documented-definitions.ts';
import { codeBlocks, documentedSteps } from './testing/documented-steps.ts';

/** The only other page directly in `docs` is the index. */
const isGuide = (page: string): boolean => /^docs\/(?!README\.md)[^/]+$/.test(page);

/** Blocks that need no output, by their page and a part of their command. */
const exceptions: readonly Readonly<{ page: string; part: string; reason: string }>[] = [
  { page: 'docs/nightly.md', part: 'nightly merge', reason: 'it prints a report like the one earlier on the page' },
  { page: 'docs/rollouts.md', part: 'certify 5/3/3/4', reason: 'it prints a report like those earlier on the page' },
];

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
  const excuses = ({ page, part }: (typeof exceptions)[number], block: string): boolean =>
    block.startsWith(`${page}:`) && block.includes(part);

  const unexcused = bare.filter((block) => !exceptions.some((exception) => excuses(exception, block)));
  expect(unexcused, 'put a "text" block directly after the commands').toEqual([]);
  const unused = exceptions.filter((exception) => !bare.some((block) => excuses(exception, block)));
  expect(unused, 'remove these exceptions').toEqual([]);
});

test('no block of commands in the README is exempt from its test', () => {
  const readme = manual.get('README.md') ?? '';
  const shown = codeBlocks(readme).filter(({ language }) => !['text', 'yaml'].includes(language));
  const tested = documentedSteps('README.md', readme).flatMap((step) =>
    step.kind === 'script' && !step.isNotRun && !step.isVarying ? step.place : [],
  );
  expect(tested).toEqual(shown.map(({ line }) => `README.md:${line}`));
});
