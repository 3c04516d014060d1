import { globSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { testFolder } from '#foundation/testing';
import { callBallotproof } from '../testing/call-ballotproof.ts';
import { startBallotproof } from '../testing/start-ballotproof.ts';

const examples = join(import.meta.dirname, '../../examples/systems');

test.each([
  ['my-kv.yaml', 'process', /process/],
  ['my-kv-process.yaml', 'docker', /docker|container/],
])('%s is not checked with --environment %s', async (file, environment, line) => {
  const { status, stdout, stderr } = await callBallotproof(
    'systems',
    'check',
    join(examples, file),
    '--environment',
    environment,
  );
  expect([status, stdout, stderr.trimEnd().split('\n')]).toEqual([254, '', [expect.stringMatching(line)]]);
});

test('an alarm that a node raises only after a restart is shown', { tags: ['python3'] }, async () => {
  const folder = testFolder('check-');
  const server = join(examples, 'my-kv/server.py');
  const definition = [
    `process: test -e {data}/old && echo "torn page"; touch {data}/old; exec python3 ${server} {node} {port} {nodes} {data}`,
    'nodes: 1',
    'alarms: [torn page]',
    'register:',
    '  read: GET /kv/{key}',
    '  write: PUT /kv/{key} {value}',
  ];
  writeFileSync(join(folder, 'kv.yaml'), definition.join('\n'));
  const options = ['--environment', 'process', '--store', folder];
  const { status, stdout } = await startBallotproof('systems', 'check', join(folder, 'kv.yaml'), ...options).ended;
  expect([status, stdout]).toEqual([1, expect.stringContaining('INVALID  n1 raised an alarm: torn page')]);
});

test('nodes that need a majority and never talk are a problem', { tags: ['simulator'] }, async () => {
  const folder = testFolder('check-');
  const definition = `const values = new Map();
    export default {
      nodes: 3, needs: 'majority', load: { rate: '7' }, hunt: { without: ['kill'] },
      process: () => 'exec sleep 1000',
      ready: async () => true,
      workloads: { counter: () => ({ perform: async (f, value, key) =>
        f === 'add' ? void values.set(key, (values.get(key) ?? 0) + value) : (values.get(key) ?? 0) }) },
    };`;
  writeFileSync(join(folder, 'apart.mjs'), definition);
  const options = ['--environment', 'sim', '--store', folder];
  const { status, stdout, stderr } = await startBallotproof('systems', 'check', join(folder, 'apart.mjs'), ...options)
    .ended;
  expect([status, stdout], stderr).toEqual([1, expect.stringContaining('PROBLEM  partition: the nodes never talked')]);
  const [checked = ''] = globSync(join(folder, 'checks/*'));
  expect(JSON.parse(readFileSync(join(checked, 'run-1/latest/results.json'), 'utf8')).reproduce).toContain('--rate 7 ');
});
