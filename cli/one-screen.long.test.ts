import { execFileSync } from 'node:child_process';
import { mkdirSync, realpathSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeAll, describe, expect, test } from 'vitest';
import { unwrapped } from '#foundation';
import { suiteFolder } from '#foundation/testing';
import { expectOneScreen, expectShortLines } from './testing/screen-limits.ts';
import { interruptAt, startBallotproof } from './testing/start-ballotproof.ts';

describe('the answers about a C++ program with long names', { tags: ['simulator', 'c++'] }, () => {
  const folder = realpathSync(suiteFolder('ballotproof-screen-'));
  const [broken, correct] = [join(folder, 'broken/store.yaml'), join(folder, 'correct/store.yaml')];
  const faultyFunction = 'handle_incomplete_record_at_the_end';
  const hunt = '--environment sim --workers 1 --seed 1';
  let found = '';

  /** Runs a command, and checks its status and the limits of the screen. It is interrupted when its progress matches `enough`. */
  async function answerOf(line: string, status: number, enough?: RegExp): Promise<string> {
    const started = startBallotproof(...line.split(' '), '--store', join(folder, 'store'));
    if (enough !== undefined) interruptAt(started, enough);
    const { stdout, stderr, ...ended } = await started.ended;
    expect(ended.status, stderr + stdout).toBe(status);
    expectOneScreen(stdout);
    expectShortLines(stderr);
    expect(stdout).not.toMatch(/replicated_state_machine|basic_string|^(?:Repeat|Replay|replay|Run it)\b/m);
    return unwrapped(stdout);
  }

  beforeAll(async () => {
    const source = join(import.meta.dirname, 'testing/long-names-store.cc');
    for (const definition of [broken, correct]) {
      const server = join(definition, '../server');
      mkdirSync(join(definition, '..'));
      execFileSync('c++', [
        '-g',
        '-O1',
        '-std=c++17',
        `-DKEEPS_TORN_RECORD=${Number(definition === broken)}`,
        '-o',
        server,
        source,
      ]);
      const clients = 'register: { read: "GET /{key}", write: "PUT /{key} {value}" }';
      writeFileSync(definition, `nodes: 1\nprocess: exec ./server {port} {data}\n${clients}\n`);
    }
    found = await answerOf(`hunt --system ${broken} --baseline ${correct} ${hunt}`, 1);
  });

  const testFile = (): string =>
    /retest (\S+test\.yaml)/.exec(found)?.[1] ?? expect.fail(`no retest is offered:\n${found}`);

  test('a finding has its message, the changed function, the steps and the next command', () => {
    expect(found).toMatch(/^INVALID: /);
    expect(found).toContain('record has only 32 bytes');
    expect(found).toMatch(new RegExp(`^Changed: .*${faultyFunction}`, 'm'));
    expect(found).toMatch(/^Steps: .*kill/im);
    expect(found).toMatch(/^Reproduce: npx ballotproof /m);
  });

  test('a replay of the finding names the function', async () => {
    const directory = /^Files: (.*)/m.exec(found)?.[1];
    expect(await answerOf(`replay ${directory}`, 1)).toContain(faultyFunction);
  });

  test('a retest fits, before and after the fix', async () => {
    expect(await answerOf(`retest ${testFile()} --workers 1`, 1)).toContain('record has only 32 bytes');
    expect(await answerOf(`retest ${testFile()} --system ${correct} --workers 1`, 0)).toMatch(/^VALID: /);
  });

  test('a green hunt says what it has not tested', async () => {
    const green = await answerOf(`hunt --system ${correct} --baseline ${broken} ${hunt} --seeds 3 --rate 20`, 0);
    expect(green).toMatch(/^VALID: [^]*^Tested: [^]*^Not tested: [^]*power/m);
  });

  test('a nightly run leads with its finding', async () => {
    const suite = join(folder, 'nightly.yaml');
    writeFileSync(suite, `tests:\n  - retest ${testFile()} --workers 1\n`);
    // After it has shrunk the finding, it would only repeat its test until the time ends.
    const answer = await answerOf(`nightly ${suite} --time-limit 75s`, 1, /^shrinking [^]*^INVALID /m);
    expect(answer).toMatch(/^RED: [^]*record has only 32 bytes/);
  });
});
