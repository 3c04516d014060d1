import { hash } from 'node:crypto';
import { globSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import { expect, onTestFinished, test } from 'vitest';
import { testFolder } from '#foundation/testing';
import { startBallotproof } from './testing/start-ballotproof.ts';

const [password, key, token] = ['open/sesame', 'from-the-file', 'typed-in'];
const service = join(import.meta.dirname, 'testing/leaky-service.py');
const definition = `
settings: { token: none }
environment: { BACK_URL: "redis://ann:${encodeURIComponent(password)}@back" }
roles:
  front:
    clients: true
    process: set -a; . ./.env; exec python3 -S ${service} front {port} {back} {token}
  back:
    process: set -a; . ./.env; exec python3 -S ${service} back {port} {data} {token}
load: { rate: 4, concurrency: 1 }
operations: { order: "POST /orders {unique}" }
eventually: grep -q 'answer":"{token}' {history} || ! grep -q '"ok"' {history}
`;

/** The text of each file, and the bytes of the packets and writes in a capture. */
function contentsOf(path: string): readonly string[] {
  const text = (path.endsWith('.gz') ? gunzipSync(readFileSync(path)) : readFileSync(path)).toString('latin1');
  return [text, ...Array.from(text.matchAll(/"data":"([\w+/=]*)"/g), ([, data = '']) => atob(data))];
}

test('secrets that nobody has declared are in no file, and the run repeats', {
  tags: ['simulator', 'python3'],
}, async () => {
  const folder = testFolder('ballotproof-secrets-');
  onTestFinished(() => {
    delete process.env['BALLOTPROOF_SET_TOKEN'];
  });
  const [store, system] = [join(folder, 'store'), join(folder, 'shop.yaml')];
  writeFileSync(system, definition);
  writeFileSync(join(folder, '.env'), `API_KEY=${key}\n`);
  const call = (...words: readonly string[]) => startBallotproof(...words, '--store', store).ended;
  const faults = ['--nemesis', 'pause@front', '--when', 'answer=front>back:SADD orders', '--nemesis-interval', '1'];
  const options = ['--environment', 'sim', '--time-limit', '3', '--seed', '1', '--sabotage', 'none', ...faults];
  const run = await call('run', '--system', system, '--set', `token=${token}`, ...options);
  expect(run.stdout, run.stderr).toMatch(/^VALID/);

  const refused = await call('replay', join(store, 'latest'));
  expect([refused.status, refused.stderr]).toEqual([254, expect.stringMatching(/^.*BALLOTPROOF_SET_TOKEN.*\n$/)]);
  process.env['BALLOTPROOF_SET_TOKEN'] = token;
  const replay = await call('replay', join(store, 'latest'), '--messages');
  expect(replay.stdout, replay.stderr).toMatch(/^VALID: the same run/);

  const files = globSync(`${store}/**/*`).filter((file) => statSync(file).isFile());
  const all = [run.stdout, run.stderr, replay.stdout, replay.stderr, ...files.flatMap(contentsOf)].join('\n');
  const forms = [
    password,
    encodeURIComponent(password),
    btoa(`ann:${password}`),
    key,
    token,
    hash('sha256', `API_KEY=${key}\n`),
  ];
  expect(forms.filter((form) => all.includes(form))).toEqual([]);
  // Each of these places has had a secret.
  for (const text of ['"[API_KEY]"', 'redis://ann:*************@back', '$11\r\n***********\r\n', '"value":"[token]"'])
    expect(all).toContain(text);
});

test('an alarm with a secret in it is found, and found again in the stored run', {
  tags: ['simulator', 'python3'],
}, async () => {
  const folder = testFolder('ballotproof-secrets-');
  const keys = {
    nodes: 1,
    environment: { TABLE_SECRET: 'tangerine' },
    process: 'echo "shard $TABLE_SECRET is lost"; exec python3 -S -m http.server {port}',
    alarms: ['/shard [a-z]+ is lost/'],
    promisesRecovery: true,
    operations: { list: 'GET /' },
  };
  const [store, system] = [join(folder, 'store'), join(folder, 'shop.yaml')];
  writeFileSync(system, JSON.stringify(keys));
  const options = ['--environment', 'sim', '--time-limit', '1', '--rate', '2', '--seed', '1', '--nemesis', 'none'];
  const run = await startBallotproof('run', '--system', system, '--store', store, ...options).ended;
  const check = await startBallotproof('check', join(store, 'latest')).ended;
  for (const { stdout, stderr } of [run, check])
    expect(stdout, stderr).toMatch(/^INVALID.*shard \[TABLE_SECRET\] is lost/);
  const files = globSync(`${store}/**/*`).filter((file) => statSync(file).isFile());
  expect(files.filter((file) => contentsOf(file).join().includes('tangerine'))).toEqual([]);
});
