import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { execaNode } from 'execa';
import { expect, test } from 'vitest';
import { runTest, type TestOptions } from '#api/run';
import { type JournalRecord, roundOf } from '#cluster-node';
import { testFolder } from '#foundation/testing';
import { parseSetting } from '#quorums';
import { checkRecords } from './check-records.ts';
import { readRecords } from './read-records.ts';

const fastFlexible = { protocol: 'fast-flexible', nodes: 4, phase1: 3, classic: 2, fast: 3, seed: 1 };
const simulated = { ...fastFlexible, environment: 'sim', nemesis: 'none', timeLimit: 2 };
const faults = { nemesis: 'kill@leader,partition:isolate@leader', nemesisInterval: 3, timeLimit: 6, rate: 100 };

/** Returns the directory of the run. */
async function storedRun(options: TestOptions): Promise<string> {
  const store = testFolder('ballotproof-specification-');
  await runTest({ ...options, store });
  return join(store, 'latest');
}

function spec(...args: string[]) {
  return execaNode(join(import.meta.dirname, 'main.ts'), args, { reject: false, timeout: 300_000 });
}

test('a simulated run with collisions and changes of the leader follows the specification', async () => {
  const records = await readRecords(await storedRun({ ...simulated, ...faults }));
  const names = records.nodes.flatMap(({ traced }) => traced.map(({ step }) => step.name));
  expect(new Set(names)).toEqual(new Set(['pick', 'learn']));
  expect(records.nodes.filter(({ journal }) => journal.some(({ kind }) => kind === 'began')).length).toBeGreaterThan(1);
  expect(checkRecords(records)).toMatchObject({ kind: 'follows' });
});

test('a run on processes follows the specification', async () => {
  const options = { environment: 'process', nemesis: 'kill', nemesisInterval: 4, timeLimit: 4, rate: 50 };
  const { exitCode, stdout } = await spec(await storedRun({ ...fastFlexible, ...options }));
  expect(stdout).toMatch(/^VALID: all \d+ instances follow the specification/m);
  expect(exitCode).toBe(0);
});

test.each([
  ['fast-counted-as-classic', 'learn'],
  ['double-vote', 'phase2b'],
])('a simulated run of nodes with the bug %s is rejected at a step %s', async (mutant, name) => {
  const verdict = checkRecords(await readRecords(await storedRun({ ...simulated, mutant })));
  expect(verdict.kind === 'rejected' && verdict.steps.at(-1)?.name).toBe(name);
});

test('a run is not valid if the simulator stopped a node before it recorded a wrong pick', async () => {
  const options = { ...simulated, nodes: 5, phase1: 4, fast: 4, mutant: 'o4-needs-visible-quorum', rate: 50 };
  expect(checkRecords(await readRecords(await storedRun(options))).kind).toBe('alarmed');
});

const low = roundOf(1, 0, 0);
const high = roundOf(2, 1, 0);
const began = (round: number): JournalRecord => ({ kind: 'began', round });
const promise = (round: number): JournalRecord => ({ kind: 'promise', round });
const vote = (round: number, value: string): JournalRecord => ({ kind: 'vote', instance: 1, round, value });

function verdictOf(sizes: string, ...journals: JournalRecord[][]): string {
  const nodes = journals.map((journal) => ({ journal, traced: [] }));
  const verdict = checkRecords({ setting: parseSetting(sizes), names: ['n1', 'n2'], nodes, alarmed: [] });
  return verdict.kind === 'rejected' ? `rejected ${verdict.steps.at(-1)?.name}` : verdict.kind;
}

test('a vote is allowed before a higher promise, but not after it', () => {
  const other = [promise(low), began(high)];
  expect(verdictOf('2/2/1', [began(low), promise(low), vote(low, 'x'), promise(high)], other)).toBe('follows');
  expect(verdictOf('2/2/1', [began(low), promise(low), promise(high), vote(low, 'x')], other)).toBe('rejected phase2b');
});

test('a new value after a chosen one is rejected with safe sizes, and is a second chosen value with unsafe ones', () => {
  const first = [began(low), promise(low), vote(low, 'x')];
  const second = [began(high), promise(high), vote(high, 'y')];
  expect(verdictOf('2/2/1', [...first, promise(high)], [promise(low), ...second])).toBe('rejected phase2a');
  expect(verdictOf('2/1/1', first, second)).toBe('disagrees');
});

test('a recovery has to pick the value that may have been chosen, from reports that were sent', () => {
  const voted = ['x', 'x', 'y'];
  const kindOf = (value: string, reported: readonly string[]): string => {
    const votes = reported.map((one, acceptor) => ({ acceptor, round: low + 1, value: one }));
    const pick = { instance: 1, step: { name: 'pick', node: 0, round: low + 2, value, votes } } as const;
    const nodes = voted.map((one, node) => ({
      journal: [...(node === 0 ? [began(low)] : []), promise(low), vote(low + 1, one)],
      traced: node === 0 ? [pick] : [],
    }));
    return checkRecords({ setting: parseSetting('4/3/2/3'), names: [], nodes, alarmed: [] }).kind;
  };
  expect([kindOf('x', voted), kindOf('y', voted), kindOf('y', ['x', 'y', 'y'])]).toEqual([
    'follows',
    'rejected',
    'rejected',
  ]);
});

test('a round that is begun twice is rejected, and a run without votes proves nothing', () => {
  expect(verdictOf('2/2/1', [began(low), began(low)], [])).toBe('rejected phase1a');
  expect(verdictOf('2/2/1', [began(low)], [])).toBe('empty');
});

test('a run that the specification does not cover, or that lacks a journal, is refused', async () => {
  const short = { ...simulated, timeLimit: 1, rate: 10 };
  await expect(readRecords(await storedRun({ ...short, recovery: 'uncoordinated' }))).rejects.toThrow('does not cover');
  const directory = await storedRun(short);
  rmSync(join(directory, 'nodes/n2/data/journal'));
  await expect(readRecords(directory)).rejects.toThrow('n2 has no journal');
});

test('the command prints the steps to two chosen values, and refuses impossible sizes in one line', async () => {
  const found = await spec('4/2/2');
  expect(found.stdout).toMatch(/phase2b +n\d votes for x in round \d.*^INVALID: x and y are both chosen/ms);
  expect(found.exitCode).toBe(1);
  expect(await spec('4/5/2')).toMatchObject({
    exitCode: 254,
    stdout: '',
    stderr: expect.stringMatching(/^the phase-1 quorum[^\n]*$/),
  });
});
