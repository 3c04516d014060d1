import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { unwrapped } from '#foundation';
import { testFolder } from '#foundation/testing';
import { storeCommand } from './testing/declared-checks.ts';
import { type Ended, startBallotproof } from './testing/start-ballotproof.ts';

const register = { read: 'GET /kv/{key}', write: 'PUT /kv/{key}/{value}' };

/** Runs one node of hiding-store.py as a local process. `command` gets a folder of the test. */
function run(command: (folder: string) => string, options: string): Promise<Ended> {
  const folder = testFolder('unseen-');
  const system = join(folder, 'store.json');
  writeFileSync(system, JSON.stringify({ nodes: 1, process: command(folder), register }));
  const places = ['--system', system, '--environment', 'process', '--store', join(folder, 'store')];
  return startBallotproof('run', 'register', ...places, '--rate', '30', '--seed', '1', ...options.split(' ')).ended;
}

test('a power failure does not count if the state is outside {data}', { tags: ['disks'] }, async () => {
  const { status, stdout } = await run(
    (folder) => `echo $$ >{data}/pid; ${storeCommand} {node} {port} {nodes} ${folder} none none`,
    '--nemesis power --nemesis-interval 4 --time-limit 4',
  );
  expect([status, unwrapped(stdout)]).toEqual([
    2,
    expect.stringMatching(/n1 keeps state in \S+\/log, which is not on its disk/),
  ]);
});

test('a run is not valid if a program with assertions has lost the variables of its SDK', async () => {
  const { status, stdout } = await run(
    () => `${storeCommand.replace('exec', 'exec env -i PATH="$PATH"')} {node} {port} {nodes} {data} none none`,
    '--nemesis none --time-limit 1',
  );
  expect([status, unwrapped(stdout)]).toEqual([2, expect.stringContaining('the assertions of n1 go nowhere')]);
});
