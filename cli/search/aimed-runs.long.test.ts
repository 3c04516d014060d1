import { execFileSync } from 'node:child_process';
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { testFolder } from '#foundation/testing';
import { startBallotproof } from '../testing/start-ballotproof.ts';

/** All syncs go through four wrappers, which fill the usual stack of a place. */
const wrappers = `
int sync1(int file) { return fsync(file); }
int sync2(int file) { return sync1(file); }
int sync3(int file) { return sync2(file); }
int sync4(int file) { return sync3(file); }
#define fsync sync4
`;

test('an added run strikes far beneath a changed function', {
  tags: ['simulator', 'cc', 'x64'],
  timeout: 600_000,
}, async () => {
  const folder = testFolder('ballotproof-aimed-runs-');
  const store = readFileSync(join(import.meta.dirname, '../testing/compacting-store.c'), 'utf8');
  const built = (name: string, body: string): string => {
    const cwd = join(folder, name);
    const source = store
      .replace('#ifndef APART', `${wrappers}$&`)
      .replace('APART void compact', `void flush(void) {\n${body}\n}\n$&`)
      .replace('journal = file;', '$& flush();');
    mkdirSync(cwd);
    writeFileSync(join(cwd, 'kv.c'), source);
    execFileSync('cc', ['-g', '-DFIXED', '-o', 'kv', 'kv.c'], { cwd });
    const clients = 'register: { read: "GET /{key}", write: "PUT /{key} {value}" }';
    writeFileSync(join(cwd, 'kv.yaml'), `nodes: 1\nprocess: exec ./kv {port} {data}\n${clients}\n`);
    return join(cwd, 'kv.yaml');
  };
  const systems = `--system ${built('tested', 'require(fsync(journal) == 0);')} --baseline ${built('baseline', 'fsync(journal);')}`;
  const words = `hunt ${systems} --environment sim --nemesis kill,crash --rate 30 --workers 1 --seed 1 --seeds 1 --no-explain --json`;
  const { stdout, stderr } = await startBallotproof(...words.split(' '), '--store', join(folder, 'store')).ended;
  expect(stderr).toMatch(/^run 3, .*from the list.*^run 4, .*for the change/ms);
  expect(JSON.parse(stdout)).toMatchObject({ verdict: 'valid' });
  expect(stdout).toMatch(/"aimedFaults": ?[1-9]/);
});
