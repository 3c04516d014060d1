import { copyFileSync, globSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, onTestFinished, test, vi } from 'vitest';
import { testFolder } from '#foundation/testing';
import { exampleSystems } from '../../../cli/testing/documented-definitions.ts';
import { startBallotproof } from '../../../cli/testing/start-ballotproof.ts';

/** Each start of a node prints what `once` has made. The first run changes the schema, as a user might during a hunt. */
function project(once: string) {
  const folder = testFolder('ballotproof-first-data-');
  const definition = {
    once,
    process:
      'echo {occasion}: $(cat {data}/made) $(stat -c %a {data}); exec python3 -S server.py {node} {port} {nodes} {data}',
    prepare: 'echo new >schema.sql',
    members: { remove: { command: 'true' } },
    register: { read: 'GET /kv/{key}', write: 'PUT /kv/{key} {value}' },
  };
  writeFileSync(join(folder, 'kv.yaml'), JSON.stringify(definition));
  writeFileSync(join(folder, 'schema.sql'), 'old');
  copyFileSync(join(exampleSystems, 'my-kv/server.py'), join(folder, 'server.py'));
  const store = ['--store', join(folder, 'store')];
  const pace = ['--nemesis-interval', '1', '--time-limit', '3', '--rate', '5'];
  const run = ['run', '--system', join(folder, 'kv.yaml'), '--environment', 'sim', ...pace, ...store];
  const starts = (seed: number): readonly string[] =>
    globSync(join(folder, `store/register/*-${seed}/nodes/*/node.log`)).flatMap(
      (log) => readFileSync(log, 'utf8').match(/^(?:first|restart|join):.*/gm) ?? [],
    );
  return { folder, store, run, starts };
}

describe('"once" in the simulator', { tags: ['simulator', 'python3'] }, () => {
  test('its result survives a power failure, comes back after an erasure, repeats, and follows its inputs', async () => {
    const { folder, store, run, starts } = project(
      'echo $(cat *.sql) $(date +%N) $(od -An -N4 -tu4 /dev/urandom) >{data}/made; chmod 700 {data}',
    );
    await startBallotproof(...run, '--seed', '1', '--test-count', '2', '--nemesis', 'power@n2,remove-member@n3').ended;
    const drawn = starts(1)[0]?.replace('first: old ', '');
    expect(drawn).toMatch(/^\d+ \d+ 700$/);
    const expected = (schema: string) =>
      new Set(['first', 'restart', 'join'].map((why) => `${why}: ${schema} ${drawn}`));
    expect([new Set(starts(1)), new Set(starts(2))]).toEqual([expected('old'), expected('new')]);
    const replayed = await startBallotproof('replay', join(folder, 'store/latest'), ...store).ended;
    expect(replayed.stdout).toContain('the same run');
  });

  test('a step that never ends is refused, and leaves nothing', async () => {
    const { folder, run } = project('echo waiting; sleep 1000');
    mkdirSync(join(folder, 'tmp'));
    vi.stubEnv('TMPDIR', join(folder, 'tmp'));
    onTestFinished(() => void vi.unstubAllEnvs());
    const { status, stderr } = await startBallotproof(...run).ended;
    expect(stderr).toMatch(/"once" of n1 did not end within 60 s; .* Its output ends with: waiting\n$/);
    expect(status).toBe(254);
    expect(readdirSync(join(folder, 'tmp')).filter((name) => name.includes('once'))).toEqual([]);
  });
});
