import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeEach, expect, test } from 'vitest';
import { strongestVerdict } from '#checker';
import { testFolder } from '#foundation/testing';
import { OutputByLife } from '#harness/cluster/testing';
import { type is, YamlValue } from '#harness/plan';
import { equalNodes } from '#nemesis';
import type { QuorumSystem } from '#quorums';
import { upgradePlan } from '#upgrade';
import type { SystemDefinition } from '../definition.ts';
import { yamlKeys } from '../schema/yaml-keys.ts';
import { claimsField } from '../yaml/claims-field.ts';
import { auditClaims, type ClaimsAudit } from './audit-claims.ts';
import { definedClaims, plannedClaims } from './defined-claims.ts';

let directory = '';
beforeEach(() => {
  directory = testFolder('ballotproof-claims-');
});

const nodes = ['n1', 'n2', 'n3'];
const sizes = (phase1: number, classic: number, fast: number | null = null): QuorumSystem => ({
  kind: 'cardinality',
  nodes: 3,
  phase1,
  classic,
  fast,
});
function inYaml(text: string): ReturnType<typeof claimsField> {
  const file = YamlValue.read('kv.yaml', text);
  return claimsField(file.parsed(yamlKeys['claims'] as is.Schema<Parameters<typeof claimsField>[0]>), file);
}
const patterns = inYaml(String.raw`
id: 1.{number}
promise: 'promised (?P<round>\S+)'
election: 'leads (?<round>\S+) with (?<voters>.*)'
vote: 'accepted (?<instance>\d+) (?<round>\S+) (?<value>.*)'
choice:
  - 'committed (?<instance>\d+) (?<round>\S+) \[(?<voters>.*)\] (?<value>.*)'
  - 'learned (?<instance>\d+) (?<value>.*)'
`);
const definitionWith = (claims: NonNullable<SystemDefinition['claims']>): SystemDefinition => ({
  claims,
  ready: async () => true,
  workloads: {},
});

/** A log in which the node is killed and restarted. */
const kill = '<kill>';

type Options = Readonly<{
  claims?: NonNullable<SystemDefinition['claims']>;
  quorums?: QuorumSystem;
  later?: readonly QuorumSystem[];
  /** Their logs follow those of the acceptors. */
  proposers?: readonly string[];
}>;

async function audited(
  logs: readonly string[],
  options: Options = {},
): Promise<ClaimsAudit & Readonly<{ text: string }>> {
  const { claims = patterns, quorums = sizes(2, 2), later = [], proposers = [] } = options;
  const outputs = [...nodes, ...proposers].map((node, place) => {
    const output = new OutputByLife();
    const lives = (logs[place] ?? '').split(kill);
    for (const life of lives.keys()) output.add(Buffer.from(lives.slice(0, life + 1).join('')));
    return { node, lives: output.lives };
  });
  const paths = await definedClaims(
    definitionWith(claims),
    { ...equalNodes([]), ...upgradePlan({ ...equalNodes([...proposers, ...nodes]), proposers, schedule: [] }) },
    { TOKEN: 'hunter2hunter2' },
  ).claims?.collect(outputs, directory);
  const files = outputs.map(({ node }) => ({
    node,
    journal: null,
    trace: null,
    log: null,
    claims: paths?.get(node) ?? null,
  }));
  const audit = await auditClaims(files, {
    quorums,
    later,
    nonVoters: proposers,
    tightKinds: { wanted: ['classic'], impossible: [] },
    source: 'log',
    isLossy: false,
  });
  const all = [
    ...audit.verdicts.map(({ verdict }) => ({
      kind: verdict.kind,
      lines: verdict.kind === 'unknown' ? verdict.reasons : verdict.evidence,
    })),
    ...audit.findings.map(({ verdict, sentence }) => ({ kind: verdict, lines: [sentence] })),
  ];
  const kind = strongestVerdict(all.map((one) => one.kind));
  return { ...audit, text: `${kind}: ${all.flatMap((one) => (one.kind === kind ? one.lines : [])).join(' ')}` };
}

const log = (...lines: readonly string[]): string => `${lines.join('\n')}\nstopping\n`;
const first = ['promised 1.1.1', 'accepted 0 1.1.1 a'];
const leader = log(...first, 'committed 0 1.1.1 [1.1 1.2] a');
const idle = log('promised 1.1.1');

test('a value that the next leader finds at one node is a tight event', async () => {
  const second = ['promised 2.1.3', 'accepted 0 2.1.3 a'];
  const { text, facts } = await audited([
    leader,
    log(...first, ...second),
    log(...second, 'leads 2.1.3 with 1.2, 1.3'),
  ]);
  expect(text).toMatch(/^valid/);
  expect(facts).toMatchObject({
    tight: { classic: 1, fast: 0 },
    claims: { votes: 4, decidingRounds: 2, leaderChanges: 1, votersMin: { phase1: 2, classic: 2, fast: null } },
  });
  const withAll = await audited([leader + log('promised 2.1.3'), log(...first, ...second), log(...second)]);
  expect(withAll.facts).toMatchObject({ tight: { classic: 0 } });
  expect(withAll.notJudged.join()).toContain('no tight event');
});

test('two chosen values are shown in a table, with rounds as the nodes wrote them', async () => {
  const second = ['promised 2.1.3', 'accepted 0 2.1.3 b'];
  const { text, violation } = await audited([leader, log(...first, ...second), log(...second, 'learned 0 b')]);
  expect(text).toMatch(
    /^invalid: Instance 0: two values are chosen: a by n1 and n2 in classic round 1.1.1; b by n2 and n3/,
  );
  expect(violation?.rows).toEqual([
    ['', 'n1', 'n2', 'n3', 'chosen'],
    ['round 1.1.1', 'A', 'A', '-', 'A'],
    ['round 2.1.3', '-', 'B', 'B', 'B'],
    ['learned', 'A', '-', 'B', ''],
  ]);
});

const many = Array.from({ length: 60 }, (_, place) => place + 1);
const busyLeader = leader + log(...many.map((instance) => `committed ${instance} 1.1.1 [1.1 1.2] v`));
const laterVotes = log(...many.map((instance) => `accepted ${instance} 1.1.1 v`));

test.each<readonly [string, readonly string[], RegExp]>([
  [
    'a counted vote is missing before many later ones',
    [busyLeader, laterVotes, idle],
    /^invalid: .*not in the log of n2/,
  ],
  [
    'a counted vote is missing at a node that was killed',
    [busyLeader, idle + kill + laterVotes, idle],
    /^unknown: Votes of n2 .*flush/,
  ],
  ['a counted vote is missing at the end of a log', [leader, idle, idle], /^unknown: Votes of n2/],
  [
    'a choice without voters lacks votes that may be lost',
    [log(...first, 'learned 0 a'), idle, idle],
    /^unknown: The logs show no quorum/,
  ],
  ['a leader does not log its own vote', [log('committed 0 1.1.1 [1.1 1.2] a'), log(...first), idle], /^valid/],
  [
    'a kill cuts a value',
    [log('accepted 0 1.1.1 abc'), `${idle}accepted 0 1.1.1 a${kill}${log('starting')}`, idle],
    /^valid/,
  ],
  ['the last line is a whole vote', [leader, `${first.join('\n')}\n`, idle], /^valid/],
  [
    'a restarted node repeats old claims',
    [leader, log(...first, 'promised 2.1.3') + kill + log(...first), idle],
    /^valid/,
  ],
  [
    'a restarted node forgets its promise',
    [leader, log('promised 2.1.3') + kill + log('accepted 0 1.1.1 a'), idle],
    /^invalid: n2, line 3: voted a/,
  ],
  [
    'a choice counts too few',
    [log(...first, 'committed 0 1.1.1 [1.1] a'), log(...first), idle],
    /^invalid: .*not a quorum/,
  ],
  [
    'an election counts too few',
    [log('leads 1.1.1 with 1.1', ...first), idle, idle],
    /^invalid: n1 began to lead round 1.1.1/,
  ],
  [
    'a voter is unknown',
    [log(...first, 'committed 0 1.1.1 [0 1] a'), idle, idle],
    /^unknown: n1, line 3 names the voter "0"/,
  ],
  ['a round is malformed', [leader, log(...first, 'promised nothing'), idle], /^unknown: n2, line 3: round must be/],
  ['a node has no claims', [leader, log(...first), log('hello')], /^unknown: no claim of n3 was found in its log/],
  ['no pattern matches', [log('hello')], /^unknown: no vote was found in the log of any node/],
])('%s', async (_, logs, expected) => {
  expect((await audited(logs)).text).toMatch(expected);
});

test('JSON that a kill has cut is ignored, other broken JSON is reported, and nodes may name themselves', async () => {
  const vote = (node: number): string => JSON.stringify({ event: 'vote', node, instance: 0, round: 0, value: 'a' });
  const choice = JSON.stringify({ event: 'choice', instance: 0, round: 0, value: 'a', voters: [0, 1] });
  const withEnd = async (end: string) =>
    (await audited([log(vote(0), choice), log(vote(1)), log(vote(2)) + end], { claims: 'log' })).text;
  expect(await withEnd(`${vote(2).slice(0, 30)}${kill}${log('starting')}`)).toMatch(/^valid/);
  expect(await withEnd(log(vote(2).slice(0, 30)))).toBe('unknown: n3, line 3 is not JSON.');
  expect(await withEnd(log(vote(1)))).toMatch(/^unknown: n3, line 3 is a claim of "1"/);
});

test('votes that do not say which rounds are fast accuse nobody', async () => {
  const logs = [log(...first), log('accepted 0 1.1.1 b'), idle];
  expect((await audited(logs)).text).toMatch(/^invalid: .*two values in one classic round/);
  expect((await audited(logs, { quorums: sizes(2, 2, 3) })).text).toMatch(
    /^unknown: .*no vote says whether its round is fast/,
  );
});

test('when the quorums change, a node may count those of either setting', async () => {
  const logs = [leader, log(...first), idle];
  expect((await audited(logs, { quorums: sizes(2, 3) })).text).toMatch(/^invalid/);
  expect((await audited(logs, { quorums: sizes(2, 3), later: [sizes(2, 2)] })).text).toMatch(/^valid/);
});

test('the claims of a function are stored without secrets, and its error makes the verdict unknown', async () => {
  const parse = (line: string) => {
    if (line === 'odd') throw new Error('hunter2hunter2');
    return line.startsWith('v ') ? ({ event: 'vote', instance: 0, round: [1, 2], value: line } as const) : null;
  };
  const { text } = await audited([log('v hunter2hunter2', 'odd'), log('v hunter2hunter2')], { claims: { parse } });
  expect(text).toContain('unknown: n1, line 2: "parse" failed: [TOKEN].');
  expect(readFileSync(join(directory, 'claims', 'n2.jsonl'), 'utf8')).toContain('"value":"v [TOKEN]"');
});

test.each([
  ["vote: '(?<round>'", 'kv.yaml:1: "vote" is not a regular expression'],
  ["vote: '(?<round>.) (?<value>.)'", 'needs the group "instance"'],
  ["promise: '(?<ballot>.)'", 'unknown group "ballot"'],
  ["promise: '(?<round>.)'", 'none for "vote"'],
  ['file: ../votes', 'takes a file in the node'],
  ['id: same', 'id takes a text with {node}'],
])('claims: %s is refused', (text, words) => {
  expect(() => inYaml(text)).toThrow(words);
});

test('claims need quorums, and a file that the environment can find', () => {
  const withFile = (file: string): SystemDefinition => ({ ...definitionWith({ file }), needs: 'majority' });
  expect(() => plannedClaims('kv', definitionWith('log'), 'program')).toThrow('add "quorums"');
  expect(() => plannedClaims('kv', withFile('/votes'), 'program')).toThrow("inside the node's data");
  expect(() => plannedClaims('kv', withFile('votes'), 'image')).toThrow('an absolute path');
});

test.each([
  [
    'one logs nothing',
    ['leads 1.1 with 1.1 1.2\ncommitted 1 1.1 [1.1 1.2] a\n', ''],
    /^valid: .*1 decisions are based on logged votes/,
  ],
  ['one counts too few votes', ['committed 1 1.1 [1.1] a\n', ''], /^invalid: .*p1/],
  ['one counts too few promises', ['', 'leads 1.1 with 1.1\n'], /^invalid: p2 began to lead .* not a quorum/],
  ['they learn different values', ['learned 1 a\n', 'learned 1 b\n'], /^invalid: .*p2/],
  [
    'one votes',
    ['accepted 1 1.1 b\n', ''],
    /^unknown: .*p1, line 1 is a vote, but the definition lists this node under "proposers"/,
  ],
])('the claims of proposers are checked against the votes of the acceptors: %s', async (_what, logs, expected) => {
  const voted = 'promised 1.1\naccepted 1 1.1 a\n';
  const { text } = await audited(
    [voted, voted, 'promised 1.1\n', ...logs].map((log) => `${log}the end\n`),
    { proposers: ['p1', 'p2'] },
  );
  expect(text).toMatch(expected);
});
