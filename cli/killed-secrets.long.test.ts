import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, globSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import { expect, onTestFinished, test, vi } from 'vitest';
import { orElse, waitUntil } from '#foundation';
import { testFolder } from '#foundation/testing';
import { callBallotproof } from './testing/call-ballotproof.ts';

const bin = join(import.meta.dirname, '../bin/ballotproof.mjs');
const kv = join(import.meta.dirname, '../examples/systems/my-kv');
const token = 'w5Jc8nRz2Qv7Yk4Dm9Fs';
const assertion = `{"antithesis_assert":{"hit":true,"condition":true,"assert_type":"always","display_type":"Always","message":"'$SHOP_TOKEN'"}}`;
/** Shell commands that put the secret into the data, beside it, into a name, into the assertions and into the log. */
const leak = (data: string): string =>
  `echo "login $SHOP_TOKEN" | tee ${data}/settings ${data}.old "${data}/of-$SHOP_TOKEN"; echo '${assertion}' >>$ANTITHESIS_SDK_LOCAL_OUTPUT`;
const local = { process: `${leak('{data}')}; exec python3 -S ${kv}/server.py {node} {port} {nodes} {data}` };
const inImage = {
  dockerfile: kv,
  port: 8080,
  command: `${leak('/node/data')}; exec python3 /server.py {node} {port} {nodes}`,
};
const environments = [
  { environment: 'process', keys: local, tags: ['python3'] },
  { environment: 'sim', keys: local, tags: ['python3', 'simulator'] },
  { environment: 'docker', keys: inImage, tags: ['docker'] },
];

/** The files below `folder` with the secret in their name or in their bytes. They may come and go meanwhile. */
function leaksIn(folder: string): readonly string[] {
  const entries = orElse(() => readdirSync(folder, { recursive: true, withFileTypes: true }), []);
  return entries.flatMap((entry) => {
    const path = join(entry.parentPath, entry.name);
    const bytes = entry.isFile() ? orElse(() => readFileSync(path), null) : null;
    const unpacked = bytes && orElse(() => gunzipSync(bytes), null);
    return [path, bytes, unpacked].some((text) => text?.includes(token)) ? path : [];
  });
}

function shop(environment: string, keys: object) {
  const folder = testFolder('ballotproof-killed-');
  const [store, temporary, system] = [join(folder, 'store'), join(folder, 'tmp'), join(folder, 'shop.json')];
  mkdirSync(temporary);
  vi.stubEnv('SHOP_TOKEN', token);
  vi.stubEnv('TMPDIR', temporary);
  onTestFinished(async () => {
    await callBallotproof('clean', '--store', store);
    vi.unstubAllEnvs();
  });
  const register = { read: 'GET /kv/{key}', write: 'PUT /kv/{key} {value}' };
  writeFileSync(system, JSON.stringify({ ...keys, nodes: 1, startSeconds: 60, secrets: ['SHOP_TOKEN'], register }));
  const words = ['run', 'register', '--system', system, '--environment', environment, '--nemesis', 'none'];
  const leaks = new Set<string>();
  return {
    store,
    leaks,
    start: (seconds: number): ChildProcess =>
      spawn(process.execPath, [bin, ...words, '--rate', '20', '--time-limit', String(seconds), '--store', store], {
        detached: true,
        stdio: 'ignore',
      }),
    /** Searches the store all the while. */
    watchUntil: (isDone: () => boolean): Promise<boolean> =>
      waitUntil(
        () => {
          const wasDone = isDone();
          for (const path of leaksIn(store)) leaks.add(path);
          return wasDone;
        },
        { timeoutMs: 120_000, everyMs: 20 },
      ),
    latest: (name: string): string => orElse(() => readFileSync(join(store, 'latest', name), 'utf8'), ''),
    privateFolders: (): readonly string[] =>
      globSync([temporary, '/var/tmp'].map((parent) => `${parent}/ballotproof-private-*/owner.json`)).filter((path) =>
        orElse(() => readFileSync(path, 'utf8').includes(store), false),
      ),
  };
}

for (const { environment, keys, tags } of environments) {
  test(`the store never has a secret, whether the command ends or is killed: ${environment}`, { tags }, async () => {
    const { store, leaks, start, watchUntil, latest, privateFolders } = shop(environment, keys);
    const killed = start(3600);
    onTestFinished(() => void killed.kill('SIGKILL'));
    expect(await watchUntil(() => latest('history.jsonl').includes('"ok"'))).toBe(true);
    // The watchdog and the supervisor outlive both kinds of kill.
    process.kill((environment === 'process' ? 1 : -1) * (killed.pid ?? Number.NaN), 'SIGKILL');
    await once(killed, 'exit');
    expect(privateFolders()).toHaveLength(environment === 'sim' ? 0 : 1);
    expect((await callBallotproof('check', join(store, 'latest'))).status).toBe(2);

    const next = start(1);
    expect(await watchUntil(() => next.exitCode !== null)).toBe(true);
    expect([...leaks]).toEqual([]);
    expect(privateFolders()).toEqual([]);
    const stars = '*'.repeat(token.length);
    for (const name of ['data/settings', 'data.old', `data/of-${stars}`])
      expect(latest(`nodes/n1/${name}`)).toBe(`login ${stars}\n`);
    expect(latest('nodes/n1/node.log')).toContain('login [SHOP_TOKEN]');
    expect(latest('observations.json')).toContain('[SHOP_TOKEN]');
    expect(existsSync(join(store, 'latest/nodes/n1/log-times.json'))).toBe(true);
    if (environment !== 'sim') return;

    await callBallotproof('replay', join(store, 'latest'), '--until', '0.5', '--core', 'n1', '--store', store);
    const cores = globSync(`${store}/moments/*/cores/*/core`);
    expect(cores.map((core) => readFileSync(core).includes(`SHOP_TOKEN=${stars}`))).toEqual([true]);
    expect(leaksIn(store)).toEqual([]);
  });
}
