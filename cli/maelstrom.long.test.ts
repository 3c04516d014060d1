import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, describe, expect, test, vi } from 'vitest';
import { unwrapped } from '#foundation';
import { suiteFolder } from '#foundation/testing';
import { callBallotproof } from './testing/call-ballotproof.ts';
import type { Ended } from './testing/start-ballotproof.ts';

const node = join(import.meta.dirname, '../definitions/maelstrom/testing/node.py');
const store = suiteFolder('ballotproof-maelstrom-');
afterEach(() => void vi.unstubAllEnvs());

/** Later options replace earlier ones. Arguments are the flaws of the node. */
function maelstrom(line: string): Promise<Ended> {
  const words = `maelstrom test --node-count 3 --time-limit 4 --rate 20 --seed 1 ${line}`.split(' ');
  return callBallotproof(...words, '--bin', node, '--store', store);
}

describe('a simulated node for Maelstrom', { tags: ['simulator', 'python3'] }, () => {
  test.each([
    ['unique-ids --availability total', 'alone', 'Duplicate'],
    ['pn-counter --nemesis partition', 'alone', 'counter: Final reads returned'],
    ['kafka', 'alone', 'Two messages at one offset'],
    ['lin-kv', 'local-reads', 'Stale read'],
    ['txn-list-append', 'alone', ''],
  ])('passes -w %s, and fails it with the flaw %s', async (options, flaw, anomaly) => {
    expect((await maelstrom(`-w ${options}`)).stdout).toMatch(/^VALID/);
    expect((await maelstrom(`-w ${options} ${flaw}`)).stdout).toMatch(new RegExp(`^INVALID: ${anomaly}`));
  });

  test('loses a broadcast in a partition unless it sends again, and the replay shows the dropped message', async () => {
    const options = '-w broadcast --nemesis partition --latency 50';
    const correct = await maelstrom(options);
    expect(correct.stdout).toMatch(/^VALID: .* tested and held, and the faults took effect/);
    expect(correct.stdout).toMatch(/^ +servers +\d+ +\d+ +[1-9]\d* /m);
    expect((await maelstrom(`${options} once`)).stdout).toMatch(/^INVALID: Lost write/);

    const { stdout } = await callBallotproof('replay', join(store, 'latest'), '--messages', '--store', store);
    expect(stdout).toMatch(/^INVALID: the same run/);
    const messages = readFileSync(/\S+messages\.txt/.exec(stdout)?.[0] ?? '', 'utf8');
    expect(messages).toMatch(/n\d → n\d +\{type:"gossip" elements:\[\d+\].*link down, never arrived/);
    expect(messages).toMatch(/n\d → n\d +\{type:"gossip".*\[(?:49|50)\.\d ms\]/);
  });

  test('gets a variable that its program names', async () => {
    vi.stubEnv('NODE_FLAW', 'loud');
    expect(unwrapped((await maelstrom('-w echo')).stdout)).toMatch(/^INVALID: echo: .* returned "PLEASE ECHO/);
  });

  test('is told why its replies do not arrive', async () => {
    expect(unwrapped((await maelstrom('-w echo careless')).stdout)).toMatch(
      /^INVALID[^]*lacks the "msg_id" of the request/,
    );
  });

  test.each([
    ['chatty', /^node\.py: n\d printed a line to standard output that is not a JSON object: got a request\./],
    ['silent', /^node\.py: n\d did not answer "init" within 10 s\./],
    ['stillborn', /^node\.py: n\d exited with status 1 before it answered "init"\..* no such module$/],
  ])('gets one line if it is %s', async (flaw, line) => {
    const { status, stdout, stderr } = await maelstrom(`-w echo ${flaw}`);
    expect(stderr.trimEnd().split('\n').at(-1)).toMatch(line);
    expect({ status, stdout }).toEqual({ status: 254, stdout: '' });
  });
});
