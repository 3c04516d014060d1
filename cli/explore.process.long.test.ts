import { join } from 'node:path';
import { expect, test } from 'vitest';
import { callBallotproof } from './testing/call-ballotproof.ts';
import { startBallotproof } from './testing/start-ballotproof.ts';

const large = ['explore', '--nodes', '5', '--phase1', '3', '--classic', '3', '--rounds', '3', '--crashes', '2'];

test('an interrupted exploration prints its progress and is not complete', async () => {
  const { child, ended } = startBallotproof(...large);
  const heard = new Promise((resolve) => child.stderr?.once('data', resolve));
  await heard;
  child.kill('SIGINT');
  const { status, stdout, stderr } = await ended;
  expect(stderr).toContain('stopping; interrupt again');
  expect([status, stdout]).toEqual([2, expect.stringContaining('incomplete: interrupted')]);
});

test.each([
  [
    'sizes that are missing',
    ['--nodes', '3'],
    '--phase1 is missing; give --nodes, --phase1, --classic and optionally --fast',
  ],
  [
    'a file in no folder',
    ['--mutant', 'no-k2a', '--out', '/nowhere/way.json'],
    '--out /nowhere/way.json: there is no folder /nowhere.',
  ],
  ['an unknown variant', ['--variant', 'revision-d'], '--variant "revision-d" is unknown; did you mean "revision-c"?'],
  [
    'a mutant of another variant',
    ['--variant', 'mixture', '--mutant', 'amnesia'],
    'Known: same-quorums-in-all-rounds.',
  ],
  ['a mutant without its variant', ['--mutant', 'grant-forgotten'], 'add --variant rounds-by-vote.'],
  ['an option of the nodes with a variant', ['--variant', 'mixture', '--crashes', '1'], '--crashes'],
  ['a shared round without fast quorums', ['--variant', 'mixture', '--quorums', '3/2/2'], 'need fast quorums'],
  ['a node as a strategy', ['--variant', 'mixture', '--plan', 'n1,n2'], '--plan "n1" is unknown'],
  ['quorums given twice', ['--quorums', '3/2/2', '--nodes', '3'], '3/2/2 and --nodes cannot be combined'],
])('rejected before the exploration starts: %s', async (_what, options, line) => {
  const { status, stdout, stderr } = await callBallotproof('explore', ...options);
  expect([status, stdout, stderr.trimEnd()]).toEqual([254, '', expect.stringContaining(line)]);
});

test.each([
  ['3/2/2', 0, 'complete: every state'],
  ['3/1/1', 1, 'violation'],
  [join(import.meta.dirname, '..', 'examples', 'weights-2-1-1.json'), 0, 'classic by big'],
])('the nodes are explored with --quorums %s', async (quorums, expected, text) => {
  const plan = quorums.endsWith('.json') ? ['--plan', 'big,small-1'] : [];
  const { status, stdout } = await callBallotproof('explore', '--quorums', quorums, ...plan);
  expect([status, stdout]).toEqual([expected, expect.stringContaining(text)]);
});

test('a variant reports its bounds, and the situations that it did not reach', async () => {
  const { status, stdout } = await callBallotproof('explore', '--variant', 'revision-c', '--rounds', '1');
  expect(status).toBe(0);
  expect(stdout).toContain('quorums     N=3 L=2 R=2\nrounds      1 by owner; ');
  expect(stdout).toContain('NOT reached one reported vote of the round just below ends phase 1\n');
  expect(stdout).toContain('reached     the first round needs no phase 1\n');
});

test('a broken variant ends with a path in which the acceptors keep their names', async () => {
  const options = ['--variant', 'revision-c', '--mutant', 'revision-c-on-fast-round'];
  const { status, stdout } = await callBallotproof('explore', ...options);
  expect(status).toBe(1);
  expect(stdout.slice(stdout.indexOf('violation'))).toMatchInlineSnapshot(`
    "violation (agreement): x is chosen in round 1 by {n1, n2}, and y is chosen in round 2 by {n1}
    shortest path to the violation:
      1  p1 needs no reports for round 1, is free, and sends x in round 1
      2  n1 votes for x in round 1
      3  n2 votes for x in round 1
      4  p2 needs no reports for round 1, is free, and sends y in round 1
      5  n3 votes for y in round 1
      6  n3 promises round 2, and reports y in round 1
      7  p1 hears n3 (y in round 1) for round 2, is bound to y, and sends y in round 2
      8  n1 votes for y in round 2
    "
  `);
});
