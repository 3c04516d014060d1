import { expect, test } from 'vitest';
import { cleanersFor } from './cleaners.ts';

const clean = cleanersFor(
  {
    runs: ['/srv/runs/store/register/1'],
    projects: ['/home/ann/work/my kv'],
    homes: ['/home/ann', '/root'],
    programs: ['/opt/acme/bin', '/usr/bin', '/node_modules/.bin'],
    others: [],
    users: ['ann', 'root', 'etcd'],
    hosts: ['zeus.acme.example', 'zeus'],
    secrets: { TOKEN: 'register-4711/x', PIN: '8642' },
  },
  { definition: 'test/kv.yaml', planWords: '{"system":"etcd","workload":"register"}', isSimulated: true },
);

test.each([
  ['/srv/runs/store/register/1/nodes/n1', 'run/nodes/n1'],
  ['/srv/runs/store/shrunk/2', '[folder]/shrunk/2'],
  ['at /home/ann/work/my kv/main.go:12', 'at run/project/main.go:12'],
  ['file:///home/ann/work/my%20kv/a.js', 'file://run/project/a.js'],
  [String.raw`"\/home\/ann\/.cache"`, String.raw`"~\/.cache"`],
  [String.raw`-I/home/ann/include \n/root/x`, String.raw`-I~/include \n~/x`],
  ['PATH=/opt/acme/bin:/usr/bin', 'PATH=[PATH]:/usr/bin'],
  ['ann@zeus.acme.example zeus_1', 'someone@some-host some-host_1'],
  ['a=register-4711%2Fx pin=8642', 'a=[TOKEN] pin=[PIN]'],
])('%s becomes %s', (text, cleaned) => expect(clean.output(text)).toBe(cleaned));

test.each([
  'cannot reach the root of etcd',
  '/proc/1/root /rooted',
  'register 186420',
  '/run/ballotproof/node_modules/.bin',
])('"%s" stays', (text) => expect(clean.output(text)).toBe(text));

test('a log loses the parts of a secret too', () => {
  expect(clean.log('token er-4711/x')).toBe('token [TOKEN]');
});

test.each([
  ['PIN', '8642'],
  ['TOKEN', 'register-4711/x'],
])('no file keeps %s inside the base64 of user:secret', (name, secret) => {
  for (const user of ['u', 'us', 'use']) {
    for (const cleaned of [clean.input, clean.output, clean.log, clean.paths])
      expect(cleaned(`Basic ${btoa(`${user}:${secret}`)}`)).toMatch(new RegExp(`^Basic .{1,6}\\[${name}\\].{0,3}$`));
  }
});

test('the paths of a definition go on working', () => {
  expect(clean.input('"/home/ann/work/my kv/kv" /home/ann/work/lib /home/ann/bin/a /opt/acme/bin/b')).toBe(
    '"../kv" ../../lib /run/ballotproof/home/bin/a b',
  );
});

test('a name that the plan needs is reported', () => {
  expect(clean.keptNames).toEqual(['etcd']);
});
