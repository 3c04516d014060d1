import { spawnSync } from 'node:child_process';
import { mkdtempDisposableSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { unwrapped } from '#foundation';
import { python } from '../harness/cluster/simulated/testing/simulate.ts';

const server = (bug: string): string =>
  `${python()} -S ${join(import.meta.dirname, 'testing/file-store.py')} {port} {data} ${bug}`;
const oneStop = 'run register --nemesis-interval 3 --time-limit 3 --rate 10 --environment';

function outputOf(command: string, words: string): string {
  using folder = mkdtempDisposableSync(join(tmpdir(), 'ballotproof-stop-'));
  const definition = { nodes: 1, process: command, register: { read: 'GET /{key}', write: 'PUT /{key}/{value}' } };
  writeFileSync(join(folder.path, 'kv.yaml'), JSON.stringify(definition));
  const all = `${words} --system ./kv.yaml --seed 1 --nemesis stop`.split(' ');
  const args = [join(import.meta.dirname, '../bin/ballotproof.mjs'), ...all];
  const { stdout, stderr } = spawnSync(process.execPath, args, { cwd: folder.path, encoding: 'utf8' });
  return `${unwrapped(stdout)}${stderr}`;
}

describe.each(['sim', 'process'])('the stop of a process in %s', { tags: ['simulator', 'python3'] }, (environment) => {
  test('gives a server without exec the time to save its data', () => {
    const output = outputOf(`${server('saves-at-stop')}; true`, `${oneStop} ${environment}`);
    expect(output).toMatch(/^VALID/);
    expect(output).not.toContain('SIGTERM');
  });

  test('tells of a wrapper, and of a server that has to be killed', () => {
    const output = outputOf(`exec bash -c "trap '' TERM; ${server('none')}; true"`, `${oneStop} ${environment}`);
    expect(output).toMatch(
      /^VALID.*n1 ignored SIGTERM, or needed more than 10 s to end, and was killed.*on n1, SIGTERM went to bash and also to its child python/s,
    );
  });
});

test('a hunt tells of a server that has to be killed', { tags: ['simulator', 'python3'] }, () => {
  const output = outputOf(`trap '' TERM; ${server('none')}`, 'hunt --environment sim --seeds 1 --workers 1 --rate 5');
  expect(output).toMatch(/^Note: +n1 ignored SIGTERM/m);
});
