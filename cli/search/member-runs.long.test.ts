import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { unwrapped } from '#foundation';
import { callBallotproof } from '../testing/call-ballotproof.ts';
import type { Ended } from '../testing/start-ballotproof.ts';

/** n1 has the values and the list of members, and the others pass requests on to it. Each start logs its settings and its data. */
const server = `
import os, socket, sys
name, port, nodes, data, state, release, refused = sys.argv[1:]
path = data + ("/other" if release == "forgetful" else "/log")
print("starts:", state, release, "with data" if os.path.exists(path) else "empty", flush=True)
log = open(path, "a", buffering=1)
values = dict(line.split() for line in open(path))
def answer(request):
    method, target = (request.decode().split() or ["GET", "/"])[:2]
    key, _, value = target.partition("?")
    if key == "/" + refused: return b"HTTP/1.1 500 No\\r\\nConnection: close\\r\\nContent-Length: 0\\r\\n\\r\\n"
    if (key, state, refused) == ("/ready", "joins", "catch-up"): return b"HTTP/1.1 503 No\\r\\nConnection: close\\r\\nContent-Length: 0\\r\\n\\r\\n"
    if name != "n1":
        with socket.create_connection(nodes.split(",")[0].split(":")) as first: first.send(request); return first.recv(4096)
    if method == "POST": print("members:", key, value, flush=True)
    if method == "PUT": log.write(f"{key} {value}\\n"); values[key] = value
    return f"HTTP/1.1 200 OK\\r\\nConnection: close\\r\\nContent-Length: {len(values.get(key, ''))}\\r\\n\\r\\n{values.get(key, '')}".encode()
listener = socket.create_server(("127.0.0.1", int(port)))
while True:
    with listener.accept()[0] as client:
        try: client.send(answer(client.recv(4096)))
        except OSError: pass
`;

const definition = (release: string): string => `
process: exec python3 -S server.py {node} {port} {nodes} {data} {state} {release} {refused}
nodes: 3
promisesRecovery: true
ready: GET /ready
settings: { state: first, release: old, refused: nothing }
register: { read: "GET /{key}", write: "PUT /{key}?{value}" }
members:
  remove: POST /remove?{other}
  add: POST /add?{other}
  join: { state: joins }
upgrade: { release: ${release} }
`;

let folder = '';
beforeAll(() => {
  folder = mkdtempSync(join(tmpdir(), 'member-runs-'));
  writeFileSync(join(folder, 'server.py'), server);
});
afterAll(() => rmSync(folder, { recursive: true }));

function run(options: string, release = 'new'): Promise<Ended> {
  writeFileSync(join(folder, 'store.yaml'), definition(release));
  const words = `run register --environment sim --nemesis-interval 3 --rate 10 --concurrency 3 --seed 1 ${options}`;
  return callBallotproof(...words.split(' '), '--system', join(folder, 'store.yaml'), '--store', folder);
}

function logged(node: string, topic: 'starts' | 'members'): readonly string[] {
  const log = readFileSync(join(folder, 'latest/nodes', node, 'node.log'), 'utf8');
  return log.match(new RegExp(`(?<=${topic}: ).*`, 'g')) ?? [];
}

describe('a simulated cluster', { tags: ['simulator', 'python3'] }, () => {
  test('gets empty new members, and is upgraded with its data', async () => {
    const { status, stdout, stderr } = await run(
      '--nemesis remove-member@n2,replace-member@n3,upgrade@n1 --time-limit 9',
    );
    expect(status, `${stdout}${stderr}`).toBe(0);
    expect(logged('n1', 'members').toSorted()).toEqual(['/add n2', '/add n3', '/remove n2', '/remove n3']);
    expect(logged('n1', 'starts')).toEqual(['first old empty', 'first new with data']);
    for (const node of ['n2', 'n3'])
      expect(logged(node, 'starts')).toEqual(['first old empty', expect.stringMatching(/^joins \w+ empty$/)]);
  });

  test('that refuses a removal is unknown, and the member keeps its data', async () => {
    const { status, stdout } = await run('--set refused=remove --nemesis remove-member:dead@n2 --time-limit 3');
    expect([status, unwrapped(stdout)]).toEqual([2, expect.stringContaining('"remove" failed at')]);
    expect(logged('n2', 'starts')).toEqual(['first old empty', 'first old with data']);
  });

  test('whose new member passes requests on, but never gets ready, is invalid', async () => {
    const { status, stdout } = await run('--set refused=catch-up --nemesis replace-member:dead@n2 --time-limit 3');
    expect([status, unwrapped(stdout)]).toEqual([1, expect.stringContaining('n2 did not pass its check "ready"')]);
  });

  test('that loses its values in an upgrade is invalid', async () => {
    const { status, stdout } = await run('--nemesis upgrade --time-limit 3', 'forgetful');
    expect([status, stdout]).toEqual([1, expect.stringContaining('linearizab')]);
  });

  test('refuses an upgrade that changes nothing', async () => {
    const { status, stderr } = await run('--nemesis upgrade --time-limit 3', 'old');
    expect([status, stderr]).toEqual([254, expect.stringContaining('no upgrade that would change its nodes')]);
  });
});
