import { globSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, onTestFinished, test } from 'vitest';
import { testFolder } from '#foundation/testing';
import { startBallotproof } from '../testing/start-ballotproof.ts';

const server = join(import.meta.dirname, '../../examples/systems/my-kv/server.py');

/** Resolves when the cluster is up. */
async function upWith(ready: string) {
  const folder = testFolder('ballotproof-up-');
  const file = join(folder, 'kv.yaml');
  const register = 'register: { read: "GET /kv/{key}", write: "PUT /kv/{key} {value}" }';
  writeFileSync(file, `process: exec python3 ${server} {node} {port} {nodes} {data}\nnodes: 1\n${register}\n${ready}`);
  const { child, ended } = startBallotproof('systems', 'up', file, '--store', folder);
  onTestFinished(() => void child.kill());
  let shown = '';
  child.stdout?.on('data', (chunk) => void (shown += String(chunk)));
  await expect.poll(() => shown, { timeout: 60_000 }).toContain('stays up until Ctrl-C');
  const ask = (): Promise<Response> => fetch(`http://${/127\.0\.0\.1:\d+/.exec(shown)?.[0]}/kv/absent`);
  return { child, ended, shown, ask, kept: () => globSync('checks/*', { cwd: folder }) };
}

describe('systems up', { tags: ['python3'] }, () => {
  test('shows a cluster that other tools can reach, and removes it at a signal', async () => {
    const { child, ended, shown, ask, kept } = await upWith('');
    expect(shown).toMatch(/^n1 {2}ready {2}127\.0\.0\.1:(\d+)\n +command: .*server\.py n1 \1 /);
    expect(shown).toMatch(/^write +ok +n1 +PUT \/kv\/r\d+ \d+ → 200$/m);
    expect((await ask()).status).toBe(404);
    child.kill('SIGHUP');
    expect([(await ended).status, kept()]).toEqual([0, []]);
    await expect(ask()).rejects.toThrow('fetch failed');
  });

  test('leaves a node up that is not ready, and keeps its log', async () => {
    const { child, ended, shown, ask, kept } = await upWith('ready: GET /up/{node}\nstartSeconds: 5');
    expect(shown).toMatch(/^n1 {2}not ready[^]*stage "readiness".*GET \/up\/n1 was answered with 404/);
    expect((await ask()).status).toBe(404);
    child.kill('SIGINT');
    expect([(await ended).status, kept().length]).toEqual([254, 1]);
    await expect(ask()).rejects.toThrow('fetch failed');
  });
});
