import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import type { Secrets } from '#foundation';
import { testFolder } from '#foundation/testing';
import type { EndedRun, SystemVersion } from '#interfaces';
import { definitionIn } from './definition-file.ts';
import { systemVersion } from './system-version.ts';

type Files = Readonly<Record<string, string>>;

const client = 'register: { read: "GET /{key}", write: "PUT /{key} {value}" }\n';
const ofImage = `command: serve\nport: 80\n${client}`;
const strays: Files = {
  strikes: '3',
  'out.json': '{}',
  'server.log': 'started',
  'data/registers': '1',
  'store/register/1/definition.mjs': 'export default {}',
  'store/register/1/plan.json': '{}',
  'README.md': 'Shop',
  'docs/site.css': 'a {}',
  'regressions/lost.yaml': 'steps: []',
  'night.yaml': 'tests: []',
  'results/.gitignore': '*\n',
  'results/register/1/project/server.py': 'old',
};

/** The files in `bin` are executable. */
function write(folder: string, files: Files): string {
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, name)), { recursive: true });
    writeFileSync(join(folder, name), text, { mode: name.startsWith('bin/') ? 0o755 : 0o644 });
  }
  return folder;
}

async function versionIn(
  folder: string,
  runsImage: boolean,
  run?: EndedRun,
  secrets: Secrets = {},
): Promise<SystemVersion> {
  const source = join(folder, 'shop.yaml');
  const loaded = { name: 'shop', source, definition: await definitionIn(source) };
  return systemVersion(loaded, { settings: {}, image: null, runsImage, secrets, run });
}

test.each<[string, Files]>([
  ['process: exec bin/server {port} --data data >out.json 2>server.log', { 'bin/server': 'ELF' }],
  ['process: cd bin && ./server {port} ../server.conf', { 'bin/server': 'ELF', 'server.conf': 'sync' }],
  [
    'process: exec runtime server.mjs {port}',
    { 'server.mjs': "import './lib/log.mjs'; read('strikes');", 'lib/log.mjs': "import '../disk.mjs'", 'disk.mjs': '' },
  ],
  [
    'process: exec runtime server.py {port}',
    { 'server.py': 'import disk\nfrom raft import log', 'disk.py': '', 'raft/log.py': 'pass' },
  ],
  ['process: exec sh start.sh {port}', { 'start.sh': 'exec "$(dirname "$0")/bin/server"', 'bin/server': 'ELF' }],
  ['process: exec go run ./cmd {port}', { 'cmd/main.go': 'main', 'raft/log.go': 'raft', 'go.mod': 'module' }],
  ['dockerfile: .', { Dockerfile: 'FROM scratch\nCOPY . /app', 'raft/log.c': 'int' }],
  [
    'dockerfile: .',
    {
      Dockerfile: 'FROM scratch\nRUN --mount=target=/src make',
      'internal/store/wal.go': '',
      'internal/target/a.swift': '',
      'a.cxx': '',
      'a.proto': '',
      'CMakeLists.txt': '',
      'build.gradle': '',
      'pnpm-lock.yaml': '',
    },
  ],
  ['dockerfile: .', { Dockerfile: 'FROM scratch\nCOPY --chown=1 rules \\\n src/*.c ./', rules: 'a', 'src/a.c': 'int' }],
  [
    'dockerfile: .',
    {
      Dockerfile: 'FROM scratch\nRUN --mount=type=bind,source=rules,target=/r \\\n --mount=src=src,dst=/s make',
      rules: 'a',
      'src/a.c': 'int',
    },
  ],
])('the build of "%s" follows each of its files, and nothing else', async (line, sources) => {
  const runsImage = line.startsWith('dockerfile');
  const files = { ...sources, 'shop.yaml': `${line}\n${runsImage ? ofImage : client}` };
  const buildIn = async (folder: string): Promise<unknown> => (await versionIn(folder, runsImage)).build;
  const build = await buildIn(write(testFolder('build-'), files));
  expect(build).toMatch(/^[\da-f]{12}$/);
  const other = write(testFolder('build-'), { ...files, ...strays });
  expect(await buildIn(other)).toBe(build);
  for (const [name, text] of Object.entries(files)) {
    expect(await buildIn(write(other, { [name]: `${text}\n# fixed` })), name).not.toBe(build);
    write(other, files);
  }
});

test('the build follows an installed program, but not its place', async () => {
  const folder = write(testFolder('build-'), { 'shop.yaml': `process: A=1 exec shopd {port}\n${client}` });
  onTestFinished(() => void vi.unstubAllEnvs());
  const buildWith = async (program: string): Promise<unknown> => {
    vi.stubEnv('PATH', join(write(testFolder('installed-'), { 'bin/shopd': program }), 'bin'));
    return (await versionIn(folder, false)).build;
  };
  const [one, again, replaced] = [await buildWith('1.0'), await buildWith('1.0'), await buildWith('1.1')];
  expect([again === one, replaced === one]).toEqual([true, false]);
});

test('an image of packages has the version that a run has seen, and no build without one', async () => {
  const folder = write(testFolder('build-'), { 'shop.yaml': `packages: [shop]\n${ofImage}` });
  const run = { nodes: join(folder, 'nodes'), images: join(folder, 'images.json') };
  const after = (version: string, id: string): Promise<SystemVersion> =>
    versionIn(write(folder, { 'nodes/n1/version.txt': `${version}\n`, 'images.json': `{"n1":"${id}"}` }), true, run);
  expect(await versionIn(folder, true, run)).toEqual({ name: 'shop' });
  const first = await after('shop 1.0 from Debian', 'a');
  expect(first).toEqual({ name: 'shop', version: 'shop 1.0 from Debian', build: expect.any(String), hashed: 'images' });
  expect(await after('shop 1.0 from Debian', 'b')).toEqual(first);
  expect((await after('shop 1.1 from Debian', 'b')).build).not.toBe(first.build);
});

test('no secret can be guessed from the hash of a build', async () => {
  const buildWith = async (password: string, more = ''): Promise<string | undefined> => {
    const folder = write(testFolder('ballotproof-build-'), {
      'shop.yaml': `process: bin/server {port} conf --password ${password}\n${client}`,
      'bin/server': 'ELF',
      'conf/server.conf': `auth ${password}${more}`,
    });
    return (await versionIn(folder, false, undefined, { PASSWORD: password })).build;
  };
  expect(await buildWith('hunter2')).toBe(await buildWith('letmein'));
  expect(await buildWith('hunter2')).not.toBe(await buildWith('hunter2', '\nsync'));
});
