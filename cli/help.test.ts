import { describe, expect, test } from 'vitest';
import { allHelps } from './testing/all-helps.ts';
import { callBallotproof } from './testing/call-ballotproof.ts';

const helps = await allHelps(80);
const linesOf = (text: string): readonly string[] => text.trimEnd().split('\n');
const isExample = (line: string): boolean => line.startsWith('  npx ballotproof ');

describe.each(helps)('the help of $name', ({ name, command, short, full }) => {
  test('fits 40 lines of 80 columns; only examples are wider', () => {
    expect(linesOf(short).length).toBeLessThanOrEqual(40);
    expect(linesOf(short + full).filter((line) => line.length > (isExample(line) ? 100 : 80))).toEqual([]);
  });

  test('has every option and command in --help-all, and points there if it leaves one out', () => {
    const terms = [...command.options.map(({ flags }) => flags), ...command.commands.map((child) => child.name())];
    const absentFrom = (text: string): readonly string[] => terms.filter((term) => !text.includes(`\n  ${term} `));
    expect(absentFrom(full)).toEqual([]);
    expect(short.includes('--help-all') || absentFrom(short).length === 0).toBe(true);
    expect(short).not.toContain('Built-in node:');
  });

  test('ends with an example of this command', () => {
    for (const text of [short, full]) expect(linesOf(text).at(-1)).toMatch(new RegExp(`^  npx ballotproof ${name}`));
  });
});

test('--help-all of a subcommand has the options that it inherits', () => {
  const { full } = helps.find(({ name }) => name === 'nightly merge') ?? {};
  for (const option of ['--shard', '--namespace', '--version']) expect(full).toContain(`\n  ${option} `);
});

test('a wide terminal gets lines of at most 100 columns', async () => {
  const lines = (await allHelps(200, ['run'])).flatMap(({ full }) => linesOf(full));
  expect(Math.max(...lines.map(({ length }) => length))).toBe(100);
});

test('the help of a command for the built-in node says so in its first line', () => {
  const names = helps.filter(({ short }) => linesOf(short)[0]?.includes('built-in node')).map(({ name }) => name);
  expect(names).toEqual(['quorum break', 'quorum change', 'explore', 'mutants']);
});

test.each([
  'explore --nodes 1 --phase1 1 --classic 1 --homes n1 --json',
  'hunt --seeds 1 --seed 1 --workers 1 --operations 2 --json',
  'replay testdata/directed/10-no-k2a.json --json',
])('"%s" begins by saying that it tests the built-in node', async (line) => {
  const { stdout, stderr } = await callBallotproof(...line.split(' '));
  expect(linesOf(stderr)[0]).toMatch(/^Testing the built-in node\. .*--system/);
  expect(JSON.parse(stdout)).toBeTypeOf('object');
});

test.each(['run --rate x', 'quorum check 3/2/2', 'quorum certify 7/4/3/5 --system absent.yaml'])(
  '"%s" tests nothing, and says nothing about it',
  async (line) => {
    expect((await callBallotproof(...line.split(' '))).stderr).not.toContain('Testing');
  },
);
