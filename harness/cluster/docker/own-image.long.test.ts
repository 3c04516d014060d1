import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, beforeEach, describe, expect, test } from 'vitest';
import { declaredSecrets, UsageError, waitUntil } from '#foundation';
import { testFolder } from '#foundation/testing';
import type { Cluster, ContainerSetup, System } from '#interfaces';
import { standInSystem } from '../testing/stand-in-system.ts';
import { buildImage } from './build-image.ts';
import { DockerEnvironment } from './docker-environment.ts';
import { engineOrThrow } from './engine.ts';
import { ensureNodeImage } from './node-image.ts';
import { objectsOf } from './testing/engine-objects.ts';
import { removeBuilds } from './testing/remove-builds.ts';

const never = new AbortController().signal;
const runId = `own-image-${process.pid}`;
const label = `ballotproof.test=${runId}`;
const noShell = `ballotproof-test-no-shell:${process.pid}`;
const withHome = `ballotproof-test-with-home:${process.pid}`;
const secrets = { TOKEN: 'k7-Qw9zLm2Xv4Rt8' };
const serve = `require('http').createServer((_, response) => response.end()).listen(8080); process.on('SIGTERM', () => process.exit())`;
let withShell = '';
let directory = '';

function start(
  image: string,
  { secrets: hidden = {}, ...setup }: Partial<ContainerSetup> & Pick<System, 'secrets'>,
): Promise<Cluster> {
  const container: ContainerSetup = {
    image: { byNode: { n1: { name: image } } },
    startsFirstAlone: false,
    environment: () => declaredSecrets(hidden),
    data: () => [],
    files: () => ({ '/serve.cjs': serve, '/plain.txt': '' }),
    script: () => null,
    progressScript: () => null,
    ...setup,
  };
  const system = {
    ...standInSystem(['n1']),
    name: 'kv',
    container,
    secrets: hidden,
    readyTimeoutMs: 60_000,
    isReady: ({ client }: Readonly<{ client: Readonly<{ host: string }> }>) =>
      fetch(`http://${client.host}:8080`, { signal: AbortSignal.timeout(2_000) }).then(
        ({ ok }) => ok,
        () => false,
      ),
  };
  return new DockerEnvironment().start(system, { runId, directory, seed: 1 }, never);
}

const log = (): string => readFileSync(join(directory, 'nodes/n1/node.log'), 'utf8');

function stored(): string {
  const files = readdirSync(directory, { recursive: true, withFileTypes: true }).filter((entry) => entry.isFile());
  return files.map(({ parentPath, name }) => readFileSync(join(parentPath, name), 'utf8')).join('\n');
}

describe('a node with an image of its own', { tags: ['docker'] }, () => {
  beforeAll(async () => {
    const engine = await engineOrThrow();
    withShell = await ensureNodeImage(engine);
    const changes = { [noShell]: 'rm /bin/sh', [withHome]: 'install -d -o 1234 -m 700 /home/kv' };
    for (const [t, change] of Object.entries(changes)) {
      const content = Buffer.from(`FROM ${withShell}\nLABEL ${label}\nUSER 0\nRUN ${change}\n`);
      const failure = await buildImage(engine.docker, [{ name: 'Dockerfile', content }], { t });
      if (failure !== null) throw new Error(failure.error);
    }
  });
  afterAll(async () => removeBuilds((await engineOrThrow()).docker, label));
  beforeEach(() => {
    directory = testFolder('own-image-');
  });

  test('has one address under its own name', async () => {
    await using cluster = await start(withShell, { script: () => 'hostname -i; exec node /serve.cjs' });
    expect(log()).toBe(`${(await cluster.listening?.('n1'))?.host}\n`);
  });

  test('gets the folders of data that its image lacks, with the owner of the folder around them', async () => {
    const data = ['/data', '/home/kv/state/log'];
    const script = `stat -c %u:%a ${data.join(' ')} /home/kv/state /home/kv | xargs; exec node /serve.cjs`;
    await using _cluster = await start(withHome, { data: () => data, script: () => script });
    expect(log()).toBe('0:777 1234:777 1234:777 1234:700\n');
  });

  test('runs a list without a shell, and keeps the output of every start', async () => {
    const program = `console.log('began with', process.argv[1]); ${serve}`;
    await using cluster = await start(noShell, { secrets, script: () => ['node', '-e', program, secrets.TOKEN] });
    await (await cluster.faults.inject({ kind: 'kill', nodes: ['n1'] }, never)).heal(never);
    await cluster[Symbol.asyncDispose]();
    expect(log()).toBe('began with [TOKEN]\n'.repeat(2));
    expect(stored()).not.toContain(secrets.TOKEN);
  });

  test('stores no secret while it runs or after it has crashed', async () => {
    // The engine splits a line after 16 KiB, here in the middle of the secret.
    const script = `printf '%16380s%s\\n' '' $TOKEN; echo last ${secrets.TOKEN} >&2
      node -e "require('http').createServer(({ url }, response) => url === '/crash' ? process.exit() : response.end()).listen(8080)"; exit 3`;
    await using cluster = await start(withShell, {
      secrets,
      script: () => script,
      progressScript: () => 'echo $TOKEN',
    });
    await (await cluster.faults.inject({ kind: 'kill', nodes: ['n1'] }, never)).heal(never);
    expect(stored()).not.toContain(secrets.TOKEN.slice(4));
    await expect(fetch(`http://${(await cluster.listening?.('n1'))?.host}:8080/crash`)).rejects.toThrow('fetch failed');
    await waitUntil(() => cluster.unexpectedExits().length > 0, { timeoutMs: 30_000 });
    expect(cluster.unexpectedExits()[0]?.logTail).toContain('last [TOKEN]');
    expect(log().replaceAll(/ {2,}/g, '')).toBe('[TOKEN]\nlast [TOKEN]\n'.repeat(2));
    expect(stored()).not.toContain(secrets.TOKEN.slice(4));
  });

  test.each([
    { script: 'node /serve.cjs', said: /no \/bin\/sh.*command: \[/ },
    { script: ['node /serve.cjs'], said: /no program "node \/serve.cjs".*separate items/ },
    { script: ['/plain.txt'], said: /\/plain.txt in its image is not executable/ },
  ])('that cannot start $script is an error of the definition', async ({ script, said }) => {
    const starting = start(noShell, { script: () => script });
    await expect(starting).rejects.toThrow(UsageError);
    await expect(starting).rejects.toThrow(said);
    expect(await objectsOf(runId)).toEqual([]);
  });
});
