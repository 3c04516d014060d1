import { mkdirSync, realpathSync, symlinkSync, writeFileSync } from 'node:fs';
import { dirname, join, relative } from 'node:path';
import { expect, test } from 'vitest';
import { testFolder } from '#foundation/testing';
import { sentFiles } from './sent-files.ts';

function project(files: Readonly<Record<string, string>>): string {
  const folder = realpathSync(testFolder('ballotproof-sent-'));
  for (const [path, text] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, path)), { recursive: true });
    writeFileSync(join(folder, path), text);
  }
  return folder;
}

function sentOf(folder: string, args: readonly string[]): readonly string[] {
  const sent = sentFiles(args, join(folder, 'store')).filter((path) => path.startsWith(folder));
  return sent.map((path) => relative(folder, path)).toSorted();
}

test('a pod gets the files that a definition names, and no others', () => {
  const folder = project({
    'kv/kv.yaml': 'dockerfile: .\nclient: python3 client.py {port} --ca certs/ca.pem ../beside.txt',
    'kv/Dockerfile': 'COPY server.go /',
    'kv/server.go': '',
    'kv/client.py': 'import wire.frames',
    'kv/wire/frames.py': '',
    'kv/wire/__init__.py': '',
    'kv/certs/ca.pem': '',
    'kv/certs/ca-key.pem': '',
    'kv/.env': '',
    'beside.txt': '',
  });
  const expected = ['Dockerfile', 'certs/ca.pem', 'client.py', 'kv.yaml', 'wire/__init__.py', 'wire/frames.py'];
  expect(sentOf(folder, ['run', `--system=${folder}/kv/kv.yaml`])).toEqual(expected.map((path) => `kv/${path}`));
});

test.each([
  [
    'c.py',
    '# never commit .env\n"""Reads key.pem."""\ndef f():\n  \'\'\'Not\n key.pem\'\'\'\n  return g().env, open("a#b"), open("ca.pem") # key.pem',
  ],
  [
    'c.mjs',
    '// never commit .env\n/* "key.pem"\n*/ f("http://a", \'ca.pem\').env; key.pem; log(`keep your .env safe`);',
  ],
  ['c.sh', '# never commit .env\necho "a # b" $# ca.pem # it\'s key.pem'],
  ['c.rb', '=begin\n".env"\n=end\nread("ca.pem") # "key.pem"'],
  ['c', '#!/usr/bin/env python3\nkey.pem = open("ca.pem") # .env'],
  ['c.yaml', '# never commit .env\nkey.pem: |\n  # .env\n  cat ca.pem\n'],
])('the comments, keys and identifiers of %s name no file', (name, text) => {
  const folder = project({ [name]: text, '.env': '', 'key.pem': '', 'ca.pem': '' });
  expect(sentOf(folder, [join(folder, name)])).toEqual([name, 'ca.pem'].toSorted());
});

test('Python brings the modules that it imports from a package', () => {
  const modules = { 'wire/a.py': 'from . import c', 'wire/b.py': 'from ..up import d', 'wire/c.py': '', 'up.py': '' };
  const folder = project({ 'c.py': 'from wire import (\n  a,\n  b,\n)\nother = 1', 'other.py': '', ...modules });
  expect(sentOf(folder, [join(folder, 'c.py')])).toEqual(['c.py', ...Object.keys(modules)].toSorted());
});

test('a module brings its imports, and their packages theirs', () => {
  const folder = project({
    'kv.mjs': "import { open } from './wire.mjs';",
    'wire.mjs': "import driver from '@db/driver/promises';",
    'package.json': '{"dependencies": {"unused": "1"}}',
    'node_modules/@db/driver/package.json': '{"dependencies": {"pool": "1"}}',
    'node_modules/pool/package.json': '{}',
    'node_modules/unused/package.json': '{}',
  });
  expect(sentOf(folder, [join(folder, 'kv.mjs')])).toEqual([
    'kv.mjs',
    'node_modules/@db/driver',
    'node_modules/pool',
    'package.json',
    'wire.mjs',
  ]);
});

test('a stored run goes with the link that names it, and with its definition', () => {
  const folder = project({ 'kv.yaml': '', 'store/register/1/plan.json': '', 'store/register/2/plan.json': '' });
  writeFileSync(
    join(folder, 'store/register/1/plan.json'),
    JSON.stringify({ system: { source: `${folder}/kv.yaml` } }),
  );
  symlinkSync('register/1', join(folder, 'store/latest'));
  const args = ['replay', join(folder, 'store/latest'), '--store', join(folder, 'store')];
  expect(sentOf(folder, args)).toEqual(['kv.yaml', 'store/latest', 'store/register/1']);
});
