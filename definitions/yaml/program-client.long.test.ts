import { cpSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { unwrapped } from '#foundation';
import { testFolder } from '#foundation/testing';
import { type Ended, startBallotproof } from '../../cli/testing/start-ballotproof.ts';
import { wholeSummary } from '../../cli/testing/whole-summary.ts';

/** Runs the example store on processes, with a changed copy of its client program. */
function run(workload: string, change: (client: string) => string = (client) => client): Promise<Ended> {
  const folder = testFolder('ballotproof-program-');
  cpSync(join(import.meta.dirname, '../../examples/systems'), folder, { recursive: true });
  const client = join(folder, 'workloads-client.py');
  writeFileSync(client, change(readFileSync(client, 'utf8')));
  const system = ['--system', join(folder, 'my-kv-workloads.yaml'), '--environment', 'process'];
  return startBallotproof('run', workload, ...system, '--nemesis', 'none', '--time-limit', '2', '--store', folder)
    .ended;
}

test('a client program serves several workloads at once, and the report names the kind of set', async () => {
  const { stdout } = await run('register,set,bank');
  expect(wholeSummary(stdout)).toContain('The workload set was single-set');
  for (const name of ['register', 'set', 'bank']) expect(stdout).toContain(` workloads: ${name}: `);
  expect(stdout).not.toMatch(/INVALID|the record of this run is wrong/);
});

test('a bank that loses money is convicted', async () => {
  const { status, stdout } = await run('bank', (client) => client.replace('before[payee] + amount', 'before[payee]'));
  expect([status, unwrapped(stdout)]).toEqual([1, expect.stringMatching(/^INVALID: Wrong total/)]);
});
