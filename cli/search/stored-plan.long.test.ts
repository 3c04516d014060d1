import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { shellQuoted } from '#foundation';
import { testFolder } from '#foundation/testing';
import { startBallotproof } from '../testing/start-ballotproof.ts';

function inNewStore() {
  const store = testFolder('stored-plan-');
  return {
    store,
    latest: join(store, 'latest'),
    call: (...args: string[]) => startBallotproof(...args, '--store', store).ended,
  };
}

test('a simulated run of bank shrinks to a plan without faults, and the printed command repeats it exactly', async () => {
  const { latest, call } = inNewStore();
  const options = '--environment sim --mutant no-rollback --nemesis kill --nemesis-interval 4 --time-limit 4 --seed 1';
  expect((await call('run', 'bank', ...options.split(' '))).status).toBe(1);
  const { status, stdout } = await call('shrink', latest);
  expect(stdout).toMatch(/This plan failed 1 of 1 time, in the same way\..*\nFaults: +no fault is needed\./);
  expect(status).toBe(1);
  const small = /^Reproduce: npx ballotproof replay (.+)$/m.exec(stdout)?.[1] ?? '';
  expect(JSON.parse(readFileSync(join(small, 'shrink.json'), 'utf8'))).toMatchObject({ shrunk: { faults: [] } });
  expect(readFileSync(join(small, 'summary.txt'), 'utf8')).toContain('Reproduce: npx ballotproof replay ');
  const reports = (): readonly string[] =>
    ['summary.txt', 'report.html'].map((name) => readFileSync(join(small, name), 'utf8'));
  const withoutFaults = [expect.stringContaining('no fault is needed'), expect.stringContaining('no fault is needed')];
  expect(reports()).toEqual(withoutFaults);
  expect((await startBallotproof('check', small).ended).status).toBe(1);
  expect(reports()).toEqual(withoutFaults);
  const again = await call('replay', small);
  expect(again.stdout).toMatch(/As recorded: .* byte for byte; invalid/);
  expect(again.status).toBe(1);
});

test('a run of bank on processes is shrunk as a plan, and the printed command runs it again', async () => {
  const { latest, call } = inNewStore();
  // A plan with a fault has a warm-up, and its shrunk plans keep it. Without one, the first election may take the whole of a short run.
  const faults = '--nemesis pause --nemesis-interval 2 --time-limit 2';
  const options = `--environment process --mutant no-rollback --nodes 1 --concurrency 1 ${faults} --seed 1`;
  expect((await call('run', 'bank', ...options.split(' '))).status).toBe(1);
  const { status, stdout } = await call('shrink', latest, '--tries', '1');
  expect([status, stdout]).toEqual([1, expect.stringContaining('no fault is needed')]);
  const again = await call(
    'replay',
    /^Reproduce: npx ballotproof replay (.+)$/m.exec(stdout)?.[1] ?? '',
    '--tries',
    '1',
  );
  expect([again.status, again.stdout]).toEqual([1, expect.stringContaining('failed 1 of 1 time, in the same way')]);
});

test('the replay of a defined system fails again, and is unknown after a fix', async () => {
  const { store, latest, call } = inNewStore();
  const file = join(store, 'small.yaml');
  const program = [process.execPath, join(import.meta.dirname, '../testing/small-store.mjs')]
    .map(shellQuoted)
    .join(' ');
  const define = (mode: string): void => {
    const command = JSON.stringify(`exec ${program} {node} {port} {nodes} {data}/log ${mode}`);
    writeFileSync(
      file,
      `process: ${command}\nstartSeconds: 20\nregister: { read: "GET /{key}", write: "PUT /{key} {value}" }\n`,
    );
  };
  define('lazy');
  expect((await call('run', '--system', file, '--nemesis', 'none', '--time-limit', '3', '--seed', '1')).status).toBe(1);
  const again = await call('replay', latest, '--tries', '1');
  expect([again.status, again.stdout]).toEqual([
    1,
    expect.stringMatching(/^INVALID: failed 1 of 1 time, in the same way\./),
  ]);
  define('');
  const fixed = await call('replay', latest, '--tries', '1');
  expect([fixed.status, fixed.stdout]).toEqual([
    2,
    expect.stringMatching(/^UNKNOWN: failed 0 of 1 time; that does not show that the failure is gone\./),
  ]);
});
