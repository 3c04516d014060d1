import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test, vi } from 'vitest';
import type { RunResults } from '../index.ts';
import { type Ended, startBallotproof } from '../testing/start-ballotproof.ts';

/** A store of one node. It loses its values in the step that its last argument names. */
const server = `
import os, signal, socket, sys
port, path, bug = int(sys.argv[1]), sys.argv[2] + "/log", sys.argv[3]
log = open(path, "a", buffering=1)
values = dict(line.split() for line in open(path))
def compact(step):
    if step == bug: values.clear()
    log.truncate(0)
    log.write("".join(f"{key} {value}\\n" for key, value in values.items()))
signal.signal(signal.SIGTERM, lambda *_: (compact("stop"), os._exit(0)))
listener = socket.create_server(("127.0.0.1", port))
while True:
    with listener.accept()[0] as client:
        method, target = (client.recv(4096).decode().split() or ["GET", "/"])[:2]
        key, _, value = target.partition("?")
        if method == "POST": compact("compact")
        if method == "PUT": log.write(f"{key} {value}\\n"); values[key] = value
        client.send(f"HTTP/1.1 200 OK\\r\\nConnection: close\\r\\nContent-Length: {len(values.get(key, ''))}\\r\\n\\r\\n{values.get(key, '')}".encode())
`;

/** It has version 1.2 of one program, which starts the store. */
const micromamba = `#!/bin/sh
[ $1 = search ] && exec echo '{"version": "1.2"}'
mkdir -p $5/bin && printf '#!/bin/sh\\nexec "$@"\\n' >$5/bin/store && chmod +x $5/bin/store
`;

const definition = `
process: exec {through} python3 -S server.py {port} {data} {bug}
nodes: 1
port: 8080
versions: { conda: [store] }
settings: { bug: none, through: "" }
register: { read: "GET /{key}", write: "PUT /{key}?{value}" }
actions:
  compact: POST /compact
  note: { command: "test {node} = n1" }
  refuse: { command: "echo no leader; exit 1" }
`;

let folder = '';
beforeAll(() => {
  folder = mkdtempSync(join(tmpdir(), 'operator-runs-'));
  for (const [name, text] of Object.entries({ 'server.py': server, micromamba, 'store.yaml': definition }))
    writeFileSync(join(folder, name), text, { mode: 0o755 });
  vi.stubEnv('PATH', `${folder}:${process.env['PATH']}`);
  vi.stubEnv('XDG_CACHE_HOME', folder);
});
afterAll(() => {
  vi.unstubAllEnvs();
  rmSync(folder, { recursive: true });
});

function run(options: string): Promise<Ended> {
  const words = `run register --environment sim --nemesis-interval 1 --rate 10 --concurrency 1 --seed 1 ${options}`;
  return startBallotproof(...words.split(' '), '--system', join(folder, 'store.yaml'), '--store', folder).ended;
}

describe('a simulated store', { tags: ['simulator', 'python3'] }, () => {
  test('that is correct and runs an unpacked version is unknown only for the action that it refuses', async () => {
    const faults = '--nemesis compact,note,refuse,stop --when write --time-limit 12';
    const { status, stdout, stderr } = await run(`--set version=1 --set through=store ${faults} --json`);
    expect(status, stderr).toBe(2);
    const { findings, facts } = JSON.parse(stdout) as RunResults;
    expect(findings.filter(({ verdict }) => verdict === 'unknown').map(({ subject }) => subject)).toEqual([
      'fault:refuse',
    ]);
    const outcomes = facts.windows.map(({ text, outcome }) => `${text}: ${outcome}`);
    expect(outcomes).toEqual(expect.arrayContaining(['compact', 'note', 'stop'].map((one) => `${one} n1: effective`)));
    expect(new Set(outcomes.filter((one) => one.startsWith('refuse')))).toEqual(new Set(['refuse n1: idle']));
  });

  test.each(['compact', 'stop'])('that loses its values at %s is invalid', async (fault) => {
    const { status, stdout } = await run(`--set bug=${fault} --nemesis ${fault} --time-limit 2`);
    expect([status, stdout]).toEqual([1, expect.stringContaining('linearizab')]);
  });

  test('that does not run the unpacked version is refused', async () => {
    const { status, stderr } = await run('--set version=1 --nemesis none --time-limit 100ms');
    expect([status, stderr]).toEqual([254, expect.stringContaining('store ran no program of')]);
  });
});
