import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { beforeEach, expect, test } from 'vitest';
import { strongestVerdict } from '#checker';
import { testFolder } from '#foundation/testing';
import { checkClaims } from './check-claims.ts';
import { readClaims } from './read-claims.ts';

let directory = '';
beforeEach(() => {
  directory = testFolder('ballotproof-claims-');
});

function file(name: string, ...lines: readonly (object | string)[]): string {
  const path = join(directory, name);
  mkdirSync(dirname(path), { recursive: true });
  writeFileSync(path, lines.map((line) => (typeof line === 'string' ? line : `${JSON.stringify(line)}\n`)).join(''));
  return path;
}

async function checked(...files: readonly string[]): Promise<string> {
  const verdicts = await checkClaims(files, { kind: 'cardinality', nodes: 3, phase1: 2, classic: 2, fast: null });
  const kind = strongestVerdict(verdicts.map(({ verdict }) => verdict.kind));
  const sentences = verdicts.flatMap(({ verdict }) =>
    verdict.kind !== kind ? [] : verdict.kind === 'unknown' ? verdict.reasons : verdict.evidence,
  );
  return `${kind}: ${sentences.join(' ')}`;
}

const vote = (round: unknown, value: unknown = 'a') => ({ event: 'vote', instance: 0, round, value });
const promise = (round: unknown) => ({ event: 'promise', round });

test('claims are found between other lines and after a prefix, but not inside another object', async () => {
  const path = file(
    'all.log',
    'starting {with a brace\n',
    { event: 'started', node: 'a' },
    { event: 'election', term: 3 },
    `12:00:01 {main} ${JSON.stringify({ ...vote(0, { y: '}', x: 1 }), node: 'a', level: 'info' })} done\n`,
    { received: { ...vote(1), node: 'b' } },
  );
  expect((await readClaims([path])).nodes).toEqual([
    { node: 'a', mayLack: 'nothing', claims: [{ ...vote(0, '{"x":1,"y":"}"}'), node: 'a', line: 4 }] },
  ]);
});

test.each([
  [{ event: 'vot', node: 'a' }, /line 1: event must be one of promise, vote, choice, election, not "vot"/],
  [{ event: 'promise', node: 'a', round: -1 }, /line 1: round must be a whole number from 0/],
  [{ event: 'promise', node: 'a', round: ['n2', 3] }, /line 1: round must be .* a counter with a node/],
  [{ event: 'promise', node: 'a', round: 2 ** 60 }, /line 1: round must be/],
  [{ event: 'vote', node: 'a', instance: 1, round: 1 }, /line 1: value is missing/],
  [{ event: 'promise', node: 'a', raund: 1 }, /unknown key "raund"; did you mean "round"/],
  [{ event: 'promise', node: 'a', round: 1, slot: 4 }, /unknown key "slot"; did you mean "instance"/],
  [{ ...vote(1), node: 'a', knid: 'fast' }, /unknown key "knid"/],
  ["{'event': 'vote', 'round': 1}\n", /line 1 is not JSON/],
  [promise(1), /has claims without "node"/],
  ['no claim\n', /has no events/],
])('%o is refused', async (line, message) => {
  await expect(readClaims([file('claims.jsonl', line)])).rejects.toThrow(message);
});

test.each([
  [[3, 'n2'], [10, 'n1'], '[3, "n2"], although it had promised round [10, "n1"]'],
  [[3, 2], [3, 10], '[3, 2], although it had promised round [3, 10]'],
  ['3.1.2', '3.1.10', '3.1.2, although it had promised round 3.1.10'],
  ['18446744073709551614', '18446744073709551615', 'although it had promised round 18446744073709551615'],
])('the round %o is below %o, and is printed as it was written', async (lower, higher, words) => {
  const logs = (...lines: readonly object[]) => ['a', 'b', 'c'].map((node) => file(`${node}.log`, ...lines));
  expect(await checked(...logs(vote(lower), promise(higher)))).toMatch(/^valid/);
  const result = await checked(...logs(promise(higher), vote(lower)));
  expect(result).toMatch(/^invalid: a, line 2: voted a for instance 0 in round /);
  expect(result).toContain(`${words} (line 1).`);
});

test('names that may be ordered in two ways accuse nobody', async () => {
  const logs = ['a', 'b', 'c'].map((node) => file(`${node}.log`, promise([1, 'n2']), vote([1, 'n10'])));
  expect(await checked(...logs)).toMatch(/^unknown: The order of the rounds .* Log the node of a round as a number/);
});

test('a missing vote is a violation in whole files, and not in one whose last line is cut', async () => {
  const choice = { ...vote(1), event: 'choice', voters: ['n1', 'n2'] };
  const logs = (end: string) => [
    file('n1/node.log', vote(1), choice),
    file('n2/node.log', promise(1), end),
    file('n3/node.log', promise(1)),
  ];
  expect(await checked(...logs(''))).toMatch(/^invalid: .* counted a vote of n2 that is not in the log of n2/);
  expect(await checked(...logs('{"event":"vote","inst'))).toMatch(
    /^unknown: .*Votes of n2 were counted in instances 0/,
  );
});

test('voters that match no file are refused', async () => {
  const choice = { ...vote(1), event: 'choice', voters: [1, 2] };
  await expect(checked(file('a.log', vote(1), choice), file('b.log', vote(1)))).rejects.toThrow(
    'the voter "1" is none of a, b',
  );
});
