import { chmodSync, cpSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { execa } from 'execa';
import { afterAll, beforeAll, expect, test } from 'vitest';

// The checkout makes failing runs. An installed package repeats them on the system's Node, in other surroundings. If the tests run as
// root, it does so as the user `nobody`.

const root = join(import.meta.dirname, '../..');
const systemPath = '/usr/bin:/bin';
const asOther = process.getuid?.() === 0 ? 'setpriv --reuid 65534 --regid 65534 --clear-groups' : '';
const withPower = '--nemesis power@n1 --nemesis-interval 1 --time-limit 2 --rate 30 --op-timeout 0.5';
let folder = '';
const at = (path: string): string => join(folder, path);

beforeAll(async () => {
  folder = mkdtempSync(join(tmpdir(), 'ballotproof-travel-'));
  chmodSync(folder, 0o755);
  for (const name of ['installed', 'other', 'other/home', 'other/tmp']) {
    mkdirSync(at(name));
    chmodSync(at(name), 0o777);
  }
  const packed = await execa('node', ['dev/scripts/pack.mjs', '--out', folder], { cwd: root });
  writeFileSync(at('installed/package.json'), '{}');
  await execa('npm', ['install', packed.stdout.trim().split('\n').at(-1) ?? ''], { cwd: at('installed') });
}, 900_000);
afterAll(() => rmSync(folder, { recursive: true, force: true }));

function newProject(name: string): string {
  cpSync(join(root, 'examples/systems'), at(name), { recursive: true });
  // The node logs what it can tell about its place, and does not sync.
  const server = at(`${name}/my-kv/server.py`);
  const reported = `import os; print(os.getcwd(), __file__, os.stat(__file__), os.path.realpath(os.environ["HOME"]), id([]), flush=True)\n`;
  writeFileSync(server, reported + readFileSync(server, 'utf8').replace('os.fsync(log.fileno())', 'pass'));
  const process = 'process: exec python3 my-kv/server.py {node} {port} {nodes} {data}';
  writeFileSync(at(`${name}/client.yaml`), `${process}\nclient: python3 client.py {address} {port}\n`);
  return at(name);
}

async function fromCheckout(command: string, cwd: string): Promise<string> {
  const env = { PATH: systemPath, JAVA_HOME: '/usr/lib/jvm/unused' };
  const args = [join(root, 'bin/ballotproof.mjs'), ...command.split(' ')];
  return (await execa(process.execPath, args, { cwd, env, all: true, reject: false })).all;
}

async function fromPackage(command: string, cwd: string = at('other')): Promise<string> {
  const folders = (process.env['PATH'] ?? '').split(':').filter((path) => !path.includes('node_modules'));
  const node = (await execa('sh', ['-c', 'command -v node'], { env: { PATH: folders.join(':') } })).stdout;
  const env = {
    PATH: `/usr/games:${at('other/home')}:/sbin:${systemPath}`,
    HOME: at('other/home'),
    TMPDIR: at('other/tmp'),
    TZ: 'Asia/Kathmandu',
    LANG: 'de_DE.ISO-8859-1',
  };
  const program = at('installed/node_modules/ballotproof/bin/ballotproof.mjs');
  const script = `umask 077; ulimit -c 0; ulimit -s 16384; ulimit -n 5000; exec ${asOther} ${node} ${program} ${command}`;
  return (await execa('/bin/sh', ['-c', script], { cwd, env, extendEnv: false, all: true, reject: false })).all;
}

test.each([
  ['a module', './my-kv.mjs'],
  ['a client program', './client.yaml'],
])(
  'a failing run of %s is the same run for another user, also without its project',
  async (name, system) => {
    const short = name.replaceAll(' ', '-');
    const project = newProject(`${short}-project`);
    const run = at(`${short}-artifacts/run-17`);
    const command = `run register --system ${system} --environment sim --seed 1 ${withPower}`;
    expect(await fromCheckout(command, project)).toMatch(/^INVALID/m);
    cpSync(join(project, 'store/latest'), run, { recursive: true, dereference: true });
    rmSync(project, { recursive: true });
    const elsewhere = newProject(`${short}-in-a-checkout-with-a-longer-path`);
    const inCheckout = await fromPackage(`replay ${run} --store ${at('other/store')}`, elsewhere);
    expect(inCheckout).toMatch(/^INVALID: the same run/m);
    expect(inCheckout).not.toContain('the copy');
    expect(await fromPackage(`replay ${run}`)).toMatch(/the copy[^]*^INVALID: the same run/m);
  },
  600_000,
);

test('the seed of another user gives the same run in the checkout', async () => {
  const options = `--environment sim --seed 2 ${withPower}`;
  const made = await fromPackage(`run register --system ${newProject('theirs')}/my-kv-process.yaml ${options}`);
  expect(made).toMatch(/^INVALID/m);
  expect(await fromCheckout(`replay ${at('other/store/latest')}`, newProject('ours'))).toMatch(
    /^INVALID: the same run/m,
  );
}, 600_000);
