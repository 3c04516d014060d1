import { execFileSync } from 'node:child_process';
import { appendFileSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { unwrapped } from '#foundation';
import { testFolder } from '#foundation/testing';
import { callBallotproof } from '../testing/call-ballotproof.ts';

/** With it, the store opens two files whenever it goes on after a pause. */
const leak = `
#include <signal.h>
static void reopen(int number) { dup(0); dup(0); }
__attribute__((constructor)) static void watch(void) { signal(SIGCONT, reopen); }
`;

function built(cwd: string, more: string): string {
  const input = readFileSync(join(import.meta.dirname, '../testing/compacting-store.c'), 'utf8') + more;
  mkdirSync(cwd);
  execFileSync('cc', ['-DFIXED', '-o', 'kv', '-x', 'c', '-'], { cwd, input });
  const clients = 'register: { read: "GET /{key}", write: "PUT /{key} {value}" }';
  writeFileSync(join(cwd, 'kv.yaml'), `nodes: 1\nprocess: exec ./kv {port} {data}\n${clients}\n`);
  return join(cwd, 'kv.yaml');
}

test('a leak is new, its test file passes only with the fix, and one line accepts it', {
  tags: ['simulator', 'cc'],
}, async () => {
  const folder = testFolder('ballotproof-costs-');
  const [leaking, fixed] = [built(join(folder, 'leaking'), leak), built(join(folder, 'fixed'), '')];
  const command = (words: string) => callBallotproof(...words.split(' '), '--store', join(folder, 'store'));
  const options = `--system ${leaking} --environment sim --rate 4 --concurrency 2 --nemesis pause --nemesis-interval 6 --seed 1`;
  const hunt = `hunt ${options} --baseline ${fixed} --seeds 1 --workers 1 --json`;

  const found = await command(hunt);
  const {
    failures: [failure],
  } = JSON.parse(found.stdout);
  expect([found.status, failure.sentence]).toEqual([
    1,
    expect.stringMatching(/^With each pause, .* 2 more files open.* The baseline keeps none\.$/),
  ]);
  const retests = [await command(`retest ${failure.test}`), await command(`retest ${failure.test} --system ${fixed}`)];
  expect(retests.map(({ status }) => status)).toEqual([1, 0]);

  appendFileSync(leaking, `known: [{ fingerprint: "${failure.fingerprint}" }]\n`);
  const accepted = await command(hunt);
  expect([accepted.status, JSON.parse(accepted.stdout).failures[0].knownAs]).toEqual([0, failure.fingerprint]);

  const alone = await command(`run register ${options} --time-limit 24`);
  expect([alone.status, unwrapped(alone.stdout)]).toEqual([
    0,
    expect.stringMatching(/^(?:Note:)? +With each pause, .* may be a leak\.$/m),
  ]);
});
