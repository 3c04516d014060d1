import { describe, expect, test } from 'vitest';
import { missingLine } from './testing/documented-output.ts';
import { renewedPage } from './testing/documented-renewal.ts';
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
    ['other numbers', 'seed 12: 3.5 operations\nINVALID: Stale read on n2 (r19), 7 ms after the write.'],
    ['another unit of time', 'INVALID: Stale read on n2 (r1), 1.2 s after the write.'],
    ['a plural', 'Trigger: 2 kills of n3'],
    ['a singular', 'seed 7: 1 operation'],
    ['gaps in a line', 'INVALID: … on n2 …\nPage: store/…/hunt.html'],
    ['left out lines', 'seed 7: …\n…\nPage: …\n…'],
  ])('matches with %s', (_name, sample) => expect(missingLine(sample, printed)).toBeNull());

  test.each([
    ['another node', 'Trigger: 1 kill of n1'],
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

  test('tells none, some and all apart', () => {
    const sorts = [
      ['0 of 5', '0 of 0'],
      ['1 of 10', '10 of 15', '5 of 5,000', '1,200 of 1,201'],
      ['5 of 5', '10 of 10', '1,200 of 1,200'],
    ];
    for (const sort of sorts) {
      for (const shown of sort) {
        const matching = sorts.flat().filter((share) => missingLine(`… ${shown} …`, `fails ${share} runs`) === null);
        expect(matching, shown).toEqual(sort);
      }
    }
  });

  test('hides no digit of a node in a gap', () => expect(missingLine('on n1 …', 'on n12 too')).not.toBeNull());

  test('can ask for exact numbers', () => {
    expect(missingLine('seed 7: 1,200 …', printed, 'exact')).toBeNull();
    expect(missingLine('seed 8: 1,200 …', printed, 'exact')).toBe('seed 8: 1,200 …');
  });
});

const block = (language: string, ...lines: readonly string[]): string => ['```' + language, ...lines, '```'].join('\n');

describe('a renewed sample', () => {
  const pageWith = (sample: string): string => `Text.\n\n${block('', 'npx a')}\n\n${block('text', sample)}\n\nMore.`;
  const renewed = (page: string, printed: string, now = page): string =>
    renewedPage(
      now,
      documentedSteps('a.md', page).flatMap((script) => (script.kind === 'script' ? { script, printed } : [])),
    );

  test.each([
    [
      'takes the nodes and numbers',
      'n1 fails 5 of 5 runs in 1 s',
      'wait\nn3 fails 0 of 1 run in 20 ms',
      'n3 fails 0 of 1 run in 20 ms',
    ],
    [
      'keeps its gaps',
      'n1 … at 1 s\n…\n\nPage: a/…/b',
      'n2 died at 12.5 s\nx\nPage: a/7/b',
      'n2 … at 12.5 s\n…\n\nPage: a/…/b',
    ],
    ['keeps a line that is still printed', 'row 2', 'row 1\nrow 2\nrow 3', 'row 2'],
    ['takes the nearest of equal lines', 'sync 1\nkill 2', 'sync 3\nsync 7\nread\nkill 8', 'sync 7\nkill 8'],
    ['keeps neighbours together', 'sync 1\nkill 2', 'sync 1\nread\n sync  7\nkill 8', ' sync  7\nkill 8'],
    [
      'takes new words',
      'The run has passed.',
      'The end.\nThe whole run passed for $1.',
      'The whole run passed for $1.',
    ],
  ])('%s', (_name, sample, printed, expected) => {
    expect(renewed(pageWith(sample), printed)).toBe(pageWith(expected));
    expect(missingLine(expected, printed, 'exact')).toBeNull();
  });

  test('stays inside its list item', () => {
    const indented = (sample: string): string => pageWith(sample).replaceAll(/^(?=.)/gm, '   ');
    expect(renewed(indented('seed 1'), 'seed 2')).toBe(indented('seed 2'));
  });

  test('is refused if a line was not printed, or the page has changed', () => {
    expect(() => renewed(pageWith('seed 1\nTrigger: …'), 'seed 2')).toThrow('a.md:3: no line like "Trigger: …"');
    expect(() => renewed(pageWith('seed 1'), 'seed 2', pageWith('other'))).toThrow('has changed');
  });
});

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
      numbers: 'alike',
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
