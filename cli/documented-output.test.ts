import { describe, expect, test } from 'vitest';
import { missingLine } from './testing/documented-output.ts';
import { pagesOf, stepsToRun } from './testing/documented-shares.ts';
import { documentedSteps } from './testing/documented-steps.ts';

describe('sample output', () => {
  const printed = [
    'seed 7: 1,200 operations',
    'INVALID: Stale read on n2 (r1), 882 ms after the write.',
    '',
    '  Trigger:    1 kill of n3',
    'Page: store/hunts/20270104T082347/hunt.html',
  ].join('\n');

  test.each([
    ['the same text', printed],
    ['other numbers', 'seed 12: 3.5 operations\nINVALID: Stale read on n1 (r19), 7 ms after the write.'],
    ['another unit of time', 'INVALID: Stale read on n2 (r1), 1.2 s after the write.'],
    ['a plural', 'Trigger: 2 kills of n3'],
    ['a singular', 'seed 7: 1 operation'],
    ['gaps in a line', 'INVALID: … on n2 …\nPage: store/…/hunt.html'],
    ['left out lines', 'seed 7: …\n…\nPage: …\n…'],
  ])('matches with %s', (_name, sample) => expect(missingLine(sample, printed)).toBeNull());

  test.each([
    ['another word', 'INVALID: Lost read on n2 …'],
    ['another word after a number', 'seed 7: 1,200 faults'],
    ['another word after a gap', 'INVALID: … before the write.'],
    ['a verdict that is only the end of the real one', 'VALID: …'],
    ['the start of a line without a gap', 'INVALID: Stale read'],
    ['a number in place of a word', 'Trigger: 1 kill of 3'],
    ['a word in place of a number', 'seed x: …'],
    ['a dot in place of another character', 'Page. …'],
    ['a gap that spans lines', 'seed 7: … Stale read …'],
  ])('does not match with %s', (_name, sample) => expect(missingLine(sample, printed)).toBe(sample));

  test('does not match in another order, or with a line twice', () => {
    expect(missingLine('Page: …\n…\nTrigger: …', printed)).toBe('Trigger: …');
    expect(missingLine('Page: …\nPage: …', printed)).toBe('Page: …');
  });

  test('can ask for exact numbers', () => {
    expect(missingLine('seed 7: 1,200 …', printed, 'exact')).toBeNull();
    expect(missingLine('seed 8: 1,200 …', printed, 'exact')).toBe('seed 8: 1,200 …');
  });
});

const block = (language: string, ...lines: readonly string[]): string => ['```' + language, ...lines, '```'].join('\n');

test('a page is read as files and commands, with their exit status and output', () => {
  const page = [
    'Save this as `suite.yaml`:',
    block('yaml', 'tests: []'),
    '<!-- exact numbers -->',
    block('', 'npx a \\', '  b   # INVALID: why', 'npx c # UNKNOWN', 'npx d # refused', 'npx e # exit status 3'),
    block('text', 'printed'),
    block('', 'L + R > N'),
    '<!-- not run: it needs a cluster -->',
    block('', "cat > a <<'END'", 'b # c', 'END', 'npx f'),
    'This text is not its output:',
    block('text', 'a drawing'),
  ];
  expect(documentedSteps('a.md', page.join('\n\n'))).toMatchObject([
    { name: 'suite.yaml', text: 'tests: []\n' },
    {
      place: 'a.md:9',
      commands: [{ command: 'npx a b', status: 1 }, { status: 2 }, { status: 254 }, { status: 3 }],
      output: 'printed\n',
      numbers: 'exact',
      isNotRun: false,
    },
    {
      commands: [{ command: "cat > a <<'END'\nb # c\nEND", status: 0 }, { command: 'npx f' }],
      output: null,
      numbers: 'any',
      isNotRun: true,
    },
  ]);
});

test('a test runs the commands that have output or start a definition, and those that prepare files for them', () => {
  const page = [
    block('', 'cp a b'),
    block('', 'npx without-output'),
    block('yaml', 'process: a', 'client: b'),
    block('', 'npx ballotproof run --system ./a.yaml'),
    `<!-- not run: it takes an hour -->\n${block('', 'npx slow')}`,
    block('text', 'printed'),
    block('', 'npx with-output'),
    block('text', 'printed'),
    block('', 'cp for nothing'),
  ];
  const taken = stepsToRun('a.md', page.join('\n\n'));
  expect(taken.map((step) => (step.kind === 'file' ? step.name : step.commands[0]?.command))).toEqual([
    'cp a b',
    'a.yaml',
    'npx ballotproof run --system ./a.yaml',
    'npx with-output',
  ]);
});

test('the long tests run the README, the tutorial and the pages with cheap commands', () => {
  expect(pagesOf('first')).toContain('README.md');
  expect(pagesOf('tutorial')).toEqual(['docs/tutorial.md']);
  expect(pagesOf('cheap')).toContain('docs/paxos/quorums.md');
});
