import { execFileSync } from 'node:child_process';
import { copyFileSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { unwrapped } from '#foundation';
import { testFolder } from '#foundation/testing';
import { callBallotproof } from '../testing/call-ballotproof.ts';

const source = readFileSync(join(import.meta.dirname, '../testing/compacting-store.c'), 'utf8');
/** Its compaction saves nothing, so any later restart loses data. */
const broken = source.replace('save_values(journal);', '');

test('the file of a hunt passes a fix of a compaction, but not a higher threshold', {
  tags: ['simulator', 'cc'],
}, async () => {
  const folder = testFolder('ballotproof-half-fix-');
  const [system, copy] = [join(folder, 'kv.yaml'), join(folder, 'lost.yaml')];
  const call = (words: string) =>
    callBallotproof(...words.split(' '), '--workers', '1', '--store', join(folder, 'store'));
  const build = (input: string): unknown =>
    execFileSync('cc', ['-O1', '-o', join(folder, 'kv'), '-xc', '-'], { input });
  const clients = 'register: { read: "GET /{key}", write: "PUT /{key} {value}" }';
  writeFileSync(system, `nodes: 1\nprocess: exec ./kv {port} {data}\n${clients}\n`);
  build(broken);
  const load = '--nemesis kill --nemesis-interval 2 --rate 60 --concurrency 2 --seed 1';
  const { failures } = JSON.parse((await call(`hunt --system ${system} --environment sim ${load} --json`)).stdout);
  copyFileSync(failures[0].test, copy);
  const retest = async (input: string): Promise<string> => {
    build(input);
    return unwrapped((await call(`retest ${copy} --seeds 2`)).stdout);
  };

  expect(await retest(broken.replace('COMPACT_EVERY = 12', 'COMPACT_EVERY = 12000'))).toMatch(
    /^UNKNOWN: .*every failing run reached "function=compact", and no run does now/,
  );
  expect(await retest(`#define FIXED\n#define compact rewrite\n${source}`)).toMatch(/^VALID: /);
  const renamed = `#define compact rewrite\n${broken.replace('COMPACT_EVERY = 12', 'COMPACT_EVERY = 12000')}`;
  expect(await retest(renamed)).toMatch(/^UNKNOWN: /);
});
