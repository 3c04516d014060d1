import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { suiteFolder } from '#foundation/testing';
import { openRun } from '#harness/stored';
import { namedSystem } from '../../cli/named-system.ts';
import { planOf, type RunTarget, runTarget } from './run-target.ts';
import { plannedIdentity, testedIdentity } from './tested-identity.ts';
import { sizes } from './testing/sizes.ts';

const root = suiteFolder('identity-');
const quorums = sizes('3/2/2');

async function targetIn(name: string, set: readonly string[] = []): Promise<RunTarget> {
  const folder = join(root, name);
  mkdirSync(folder);
  writeFileSync(join(folder, 'server.py'), 'print(1)\n');
  const definition = {
    process: 'exec python3 server.py {port} {phase1} {classic} {sync} {batch} {password} {token}',
    settings: { sync: 'never', batch: '8', password: 'Xk29fjq81Lm', token: 'none' },
    quorums: '3/2/2',
    register: { read: 'GET /kv/{key}', write: 'PUT /kv/{key} {value}' },
  };
  writeFileSync(join(folder, 'kv.yaml'), JSON.stringify(definition));
  const subject = await namedSystem(join(folder, 'kv.yaml')).subject({ set });
  return runTarget(subject, quorums, { environment: 'process', store: root });
}

test('the settings are the defaults under --set, without secrets', async () => {
  const target = await targetIn('settings', ['sync=always', 'token=Zr83kd02Pq7w']);
  const { settings } = await plannedIdentity(target, quorums, null);
  expect(settings).toEqual({ sync: 'always', batch: '8', password: '(secret)', token: '(secret)' });
});

test('the build has the images of the runs, and an edit during the tests is noticed', async () => {
  const target = await targetIn('edited');
  const planned = await plannedIdentity(target, quorums, 'process');
  const { plan } = planOf(target, quorums, { nemesis: 'none' });
  const { files } = openRun({ storeDirectory: join(root, 'store'), plan, startedAt: 'now' });
  writeFileSync(files.images, JSON.stringify({ n1: 'sha256:1', n2: 'sha256:1' }));
  expect(await testedIdentity(planned, target, [files.directory, join(root, 'gone')])).toMatchObject({
    builds: [{ environment: 'process', imageIds: ['sha256:1'], build: expect.stringMatching(/^\w{12}$/) }],
    hasChanged: false,
  });
  writeFileSync(join(root, 'edited', 'server.py'), 'print(2)\n');
  expect(await testedIdentity(planned, target, [files.directory])).toMatchObject({ hasChanged: true });
});
