import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { testFolder } from '#foundation/testing';
import { callBallotproof } from './testing/call-ballotproof.ts';
import { expectOneScreen, expectShortLines } from './testing/screen-limits.ts';

const scenario = 'testdata/directed/10-no-k2a.json';

test.each([
  'list',
  'findings',
  'quorum list 9 --zones 4,3,2',
  'quorum break 5/4/4/3',
  'explore --nodes 3 --phase1 1 --classic 2',
  `replay ${scenario} --rows 150`,
])('"%s" may be longer than a screen, but not wider', async (line) => {
  const { stdout } = await callBallotproof(...line.split(' '));
  expect(stdout.split('\n').length).toBeGreaterThan(10);
  expectShortLines(stdout);
});

test('a replay of the built-in node shows the rows before the violation, unless others are asked for', async () => {
  const { stdout } = await callBallotproof('replay', scenario);
  expectOneScreen(stdout);
  expect(stdout).toMatch(/earlier rows are hidden[^]*═ +picking: [^]*^VIOLATION of picking/m);
});

test('a shrunk scenario shows the end of its diagram on one screen', async () => {
  const folder = testFolder('ballotproof-shrink-');
  const { stdout } = await callBallotproof('shrink', scenario, '--keep', 'rule', '--store', folder);
  expectOneScreen(stdout);
  expect(stdout).toMatch(/earlier rows are hidden; --svg[^]*═ +picking: [^]*^VIOLATION of picking/m);
});

test('a shrunk scenario whose diagram goes to a file fits one screen', async () => {
  const folder = testFolder('ballotproof-shrink-');
  const svg = join(folder, 'small.svg');
  const { stdout } = await callBallotproof('shrink', scenario, '--keep', 'rule', '--svg', svg, '--store', folder);
  expectOneScreen(stdout);
  expect(stdout).toContain(`\nDiagram: ${svg}\nReproduce: `);
  expect(readFileSync(svg, 'utf8')).toContain('picking');
});
