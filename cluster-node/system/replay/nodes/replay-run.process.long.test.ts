import { cpSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { readHistory } from '#checker';
import { decodeInputs, encodeInputFrame, lineSeparator, mutants } from '#cluster-node';
import { nodeFiles, type RunFiles, readObservations } from '#harness/stored';
import { startBallotproof } from '../../../../cli/testing/start-ballotproof.ts';
import { drawPaxosViolation } from '../../../simulator/commands/diagram/draw-violation.ts';
import { readPaxosFiles } from '../../paxos-files.ts';
import { readPaxosPlan } from '../../plan/paxos-run-plan.ts';
import { replayRun } from './replay-run.ts';
import { replayText } from './replay-text.ts';
import { torturedRun } from './testing/tortured-run.ts';

let store: string;
beforeAll(() => {
  store = mkdtempSync(join(tmpdir(), 'ballotproof-replay-run-'));
});
afterAll(() => {
  rmSync(store, { recursive: true, force: true });
});

/** Rewrites the file as one valid frame, with `change` applied to its text. */
function rewrite(file: string, change: (text: string) => string): void {
  const lines: string[] = [];
  const bytes = readFileSync(file);
  for (let at = 0; at < bytes.length; at += 8 + bytes.readUInt32BE(at)) {
    lines.push(...bytes.toString('utf8', at + 8, at + 8 + bytes.readUInt32BE(at)).split(lineSeparator));
  }
  const text = lines.join(lineSeparator);
  expect(change(text)).not.toBe(text);
  writeFileSync(file, encodeInputFrame(change(text).split(lineSeparator)));
}

describe('a run with kills and pauses on processes', () => {
  let files: RunFiles;
  beforeAll(async () => {
    files = await torturedRun(store, '--seed', '7', '--nemesis', 'kill,pause');
  });

  test('is replayed bit for bit, across all restarts of every node', () => {
    const replay = replayRun(files, readPaxosPlan(files));
    expect(replay.isSame, replayText(replay)).toBe(true);
    const lives = replay.nodes.flatMap((node) => node.lives);
    expect(lives.length).toBeGreaterThan(3);
    for (const { lives: ofNode } of replay.nodes) expect(ofNode.at(-1)).toMatchObject({ end: 'whole' });
    // a kill loses the inputs of the last 50 ms, and on a busy machine an incarnation may not last longer than that
    for (const { lives: ofNode } of replay.nodes) expect(ofNode.some(({ steps }) => steps > 0)).toBe(true);
    const compared = lives.reduce((sum, { traceEvents }) => sum + traceEvents, 0);
    expect(compared).toBeGreaterThan(500);
  });

  test('lists the messages of an instance in causal order', async () => {
    const plan = readPaxosPlan(files);
    const { ops } = await readHistory(files.history);
    const nodes = nodeFiles(files, plan.nodes, readObservations(files));
    const { traces } = await readPaxosFiles(nodes);
    const decisions = traces.flatMap(({ events }) =>
      [...events].filter(({ kind, value }) => kind === 'decided' && value !== ''),
    );
    const { instance } = decisions[0] ?? expect.fail('a command is chosen');
    const run = { ops, faults: [], directory: files.directory };
    const drawing = drawPaxosViolation(plan, nodes, { instance, sentence: 'the end' }, run);
    const texts = [...(drawing?.svg ?? '').matchAll(/<text[^>]*>(.*?)<\/text>/g)].map(([, text = '']) => text);
    const inOrder = [/^asks for /, / on disk: vote in instance /, / CHOSEN in instance /, /^the end$/];
    const places = inOrder.map((words) => texts.findIndex((text) => words.test(text)));
    expect(places, texts.join('\n')).toEqual(places.toSorted((one, other) => one - other));
    expect(places).not.toContain(-1);
    const [first, ...others] = nodes;
    const incomplete = first === undefined ? [] : [{ ...first, journal: null }, ...others];
    expect(drawPaxosViolation(plan, incomplete, { instance, sentence: 'the end' }, run)?.notes).toContainEqual(
      expect.stringMatching(/^The record is incomplete: n1 left no journal/),
    );
  });

  test('is never valid in a replay if it has failed', async () => {
    const copy = join(store, 'failed');
    cpSync(files.directory, copy, { recursive: true, dereference: true });
    writeFileSync(join(copy, 'results.json'), JSON.stringify({ verdict: 'invalid' }));
    const same = await startBallotproof('replay', copy).ended;
    expect([same.status, same.stdout]).toEqual([1, expect.stringMatching(/^INVALID: /)]);
    rmSync(join(copy, 'nodes/n1'), { recursive: true });
    const other = await startBallotproof('replay', copy).ended;
    expect([other.status, other.stdout]).toEqual([2, expect.stringMatching(/^UNKNOWN: .* in 1 try/)]);
  });

  test('is replayed from the command line, with the messages of an instance', async () => {
    const { status, stdout } = await startBallotproof('replay', files.directory, '--around', '5', '--rows', '999')
      .ended;
    expect([status, stdout]).toEqual([0, expect.stringContaining('every node behaved identically, bit for bit')]);
    expect(stdout).toMatch(/^ +ms +event +clients +n1 +n2 +n3$/m);
    expect(stdout).toMatch(/■ .* on disk: vote in instance 5: /);
    const refused = await startBallotproof('replay', files.directory, '--around', 'n1').ended;
    expect([refused.status, refused.stderr]).toEqual([254, expect.stringContaining('--around 3')]);
  });

  test('differs when replayed with different protocol rules', () => {
    const replay = replayRun(files, readPaxosPlan(files), mutants.get('amnesia')?.rules);
    expect(replay.isSame).toBe(false);
    expect(replayText(replay)).toContain('DIFFERS at step 0, in its journal');
  });

  test('differs if a character is added to the commands that a node received', () => {
    const directory = join(files.nodes, 'n1', 'data', 'inputs');
    const [last = ''] = readdirSync(directory).toSorted((one, other) => Number(other) - Number(one));
    const file = join(directory, last);
    const before = readFileSync(file);
    rewrite(file, (text) => text.replaceAll('"command","value":"[', '"command","value":" ['));
    expect(decodeInputs(readFileSync(file))?.end).toBe('whole');
    const replay = replayRun(files, readPaxosPlan(files));
    writeFileSync(file, before);
    expect(replay.isSame).toBe(false);
    const text = replayText(replay);
    expect(text).toMatch(/n1, process \d+: [\s\S]*DIFFERS at step \d+[\s\S]*recorded: [\s\S]*replayed: /);
  });

  test('cannot be replayed without its inputs', () => {
    const directory = join(files.nodes, 'n2', 'data', 'inputs');
    rmSync(join(directory, '1'));
    const replay = replayRun(files, readPaxosPlan(files));
    expect(replay.isSame).toBe(false);
    expect(replayText(replay)).toContain('n2: the inputs of life 1 are missing');
  });
});
