import { cpSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { execa } from 'execa';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { engineOrThrow } from '#harness/cluster';
import { rootsVolume } from '#harness/cluster/testing';

// This is no Mac. It is a package without the optional packages for Linux, whose command believes that it runs on macOS. So it downloads
// what the container needs, and treats the engine as one in a virtual machine.

const root = join(import.meta.dirname, '../..');
const asMac = ['--import', 'data:text/javascript,Object.defineProperty(process,"platform",{value:"darwin"})'];
const withPower = '--nemesis power@n1 --nemesis-interval 1 --time-limit 2 --rate 30 --op-timeout 0.5';
const operations = 'register:\n  read: GET /kv/{key}\n  write: PUT /kv/{key} {value}\n';
let folder = '';
const at = (path: string): string => join(folder, path);

beforeAll(async () => {
  folder = mkdtempSync(join(tmpdir(), 'ballotproof-mac-'));
  cpSync(join(root, 'examples/systems'), folder, { recursive: true });
  const server = at('my-kv/server.py');
  writeFileSync(server, readFileSync(server, 'utf8').replace('os.fsync(log.fileno())', 'pass'));
  const packed = await execa('node', ['dev/scripts/pack.mjs', '--out', folder], { cwd: root });
  writeFileSync(at('package.json'), '{}');
  await execa('npm', ['install', '--omit=optional', packed.stdout.trim().split('\n').at(-1) ?? ''], { cwd: folder });
}, 900_000);
afterAll(async () => {
  rmSync(folder, { recursive: true, force: true });
  await (await engineOrThrow()).docker.getVolume(rootsVolume).remove();
});

function ballotproof(line: string, options: readonly string[] = asMac) {
  const args = [...options, at('node_modules/ballotproof/bin/ballotproof.mjs'), ...line.split(' ')];
  const env = { XDG_CACHE_HOME: at('cache'), XDG_CONFIG_HOME: at('config') };
  return execa(process.execPath, args, { cwd: folder, env, reject: false });
}

test('on Linux, a missing koffi is downloaded for the container', async () => {
  const line = `run register --system ./my-kv-process.yaml --environment sim --seed 1 ${withPower} --privileged`;
  const { exitCode, stderr } = await ballotproof(line, []);
  expect([exitCode, stderr]).toEqual([1, expect.stringContaining(`downloading @koromix/koffi-linux-${process.arch}@`)]);
  rmSync(at('cache'), { recursive: true });
}, 600_000);

test('Node and koffi are downloaded once, and a failure of a Python program replays', async () => {
  const line = `run register --system ./my-kv-process.yaml --environment sim --seed 1 ${withPower}`;
  expect(await ballotproof(line)).toMatchObject({
    exitCode: 254,
    stderr: expect.stringMatching(/^.*darwin.*--privileged\.$/),
  });
  const first = await ballotproof(`${line} --privileged`);
  expect(first.stderr).toMatch(/downloading node-linux-[^]*downloading @koromix\/koffi-linux-/);
  expect(first.exitCode, first.stderr).toBe(1);
  const again = await ballotproof('replay store/latest --privileged');
  expect(again.stdout).toMatch(/^INVALID: the same run/);
  expect(again.stderr).not.toContain('downloading');
}, 1_800_000);

test('an image runs', async () => {
  const nodes = 'dockerfile: ./my-kv\ncommand: exec python3 /server.py {node} {port} {nodes}\nport: 8080\n';
  writeFileSync(at('image.yaml'), nodes + operations);
  const { exitCode, stderr } = await ballotproof(
    'run register --system ./image.yaml --environment sim --nemesis none --time-limit 2 --privileged',
  );
  expect(exitCode, stderr).toBe(0);
}, 900_000);

test.each(['./built-for-macos', 'etcd'])(
  'the program %s is refused with advice',
  async (name) => {
    writeFileSync(at('built-for-macos'), Buffer.from('cffaedfe0c0000010000000002000000', 'hex'), { mode: 0o755 });
    writeFileSync(at('program.yaml'), `process: exec ${name} {port}\n${operations}`);
    const { exitCode, stderr } = await ballotproof(
      'run register --system ./program.yaml --environment sim --privileged',
    );
    expect([exitCode, stderr.split('\n').at(-1)]).toEqual([
      254,
      expect.stringMatching(`${name}.*"image".*build for Linux`),
    ]);
  },
  300_000,
);
