import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import { hiddenSecrets } from '#foundation';
import { testFolder } from '#foundation/testing';
import { definitionIn } from '../definition-file.ts';
import { secretsOfRun } from './secrets-of-run.ts';

test('passwords are found in a definition, and in the files that it leads to', async () => {
  const folder = testFolder('ballotproof-named-files-');
  onTestFinished(() => {
    delete process.env['BALLOTPROOF_SECRET_PASSWORD'];
  });
  const files = {
    'kv.yaml': [
      'process: sh start.sh {port} {file:own.conf} {file:inline.conf} --password-file login',
      'nodes: 2',
      'files:',
      '  own.conf: { from: "{node}.conf" }',
      '  inline.conf: |',
      '    password = is-inline',
      'register: { read: "GET /{key}", write: "PUT /{key} {value}" }',
    ].join('\n'),
    'start.sh': 'exec store "$(dirname "$0")/users.xml"',
    'users.xml': '<password>behind-script</password>',
    'n1.conf': 'password: true',
    'n2.conf': 'password: of-second-node',
    login: 'whole-file\n',
    '.env.local': 'DB_PASSWORD=beside-it',
    'other.conf': 'password = never-named',
  };
  for (const [name, text] of Object.entries(files)) writeFileSync(join(folder, name), text);
  const source = join(folder, 'kv.yaml');
  const loaded = { name: 'kv', source, definition: await definitionIn(source) };
  const secrets = secretsOfRun(loaded, { set: {}, nodes: ['n1', 'n2'] });
  const words = ['is-inline', 'behind-script', 'of-second-node', 'whole-file', 'beside-it', 'never-named', 'true'];
  expect(words.filter((word) => hiddenSecrets(word, secrets) === word)).toEqual(['never-named', 'true']);
});

test.each([
  ['alarms', 'open-4711-sesame', { settings: { password: 'open-4711-sesame' } }, true],
  ['allowedAlarms', 'open-4711-sesame', { secrets: ['SHOP_LOGIN'] }, true],
  ['alarms', 'monotonic', { settings: { fencingToken: 'monotonic' } }, false],
  ['alarms', 'monotonic', { settings: { password: 'monotonic' } }, true],
  ['alarms', 'postgres', { secrets: ['SHOP_LOGIN'] }, false],
])('whether "%s" is refused with the secret %s of %j: %s', (key, value, keys, isRefused) => {
  vi.stubEnv('SHOP_LOGIN', value);
  onTestFinished(() => void vi.unstubAllEnvs());
  const definition = { ready: async () => true, workloads: {}, ...keys, [key]: [`no ${value}`] };
  const loaded = { name: 'kv', source: 'kv.yaml', definition };
  const collect = (): unknown => secretsOfRun(loaded, { set: {}, nodes: ['n1'] });
  if (isRefused) expect(collect).toThrow(`"${key}" has the value of the secret`);
  else expect(collect).not.toThrow();
});
