import { globSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { testFolder } from '#foundation/testing';
import { callBallotproof } from '../testing/call-ballotproof.ts';
import { startBallotproof } from '../testing/start-ballotproof.ts';

const examples = join(import.meta.dirname, '../../examples/systems');

test.each([
  ['my-kv.yaml', 'process', /process/],
  ['my-kv-process.yaml', 'docker', /docker|container/],
])('%s is not checked with --environment %s', async (file, environment, line) => {
  const { status, stdout, stderr } = await callBallotproof(
    'systems',
    'check',
    join(examples, file),
    '--environment',
    environment,
  );
  expect([status, stdout, stderr.trimEnd().split('\n')]).toEqual([254, '', [expect.stringMatching(line)]]);
});

test('an alarm that a node raises only after a restart is shown', { tags: ['python3'] }, async () => {
  const folder = testFolder('check-');
  const server = join(examples, 'my-kv/server.py');
  const definition = [
    `process: test -e {data}/old && echo "torn page"; touch {data}/old; exec python3 ${server} {node} {port} {nodes} {data}`,
    'nodes: 1',
    'alarms: [torn page]',
    'register:',
    '  read: GET /kv/{key}',
    '  write: PUT /kv/{key} {value}',
  ];
  writeFileSync(join(folder, 'kv.yaml'), definition.join('\n'));
  const options = ['--environment', 'process', '--store', folder];
  const { status, stdout } = await startBallotproof('systems', 'check', join(folder, 'kv.yaml'), ...options).ended;
  expect([status, stdout]).toEqual([1, expect.stringContaining('INVALID  n1 raised an alarm: torn page')]);
  expect(stdout, 'one node gets only a time for its recovery').toMatch(/ s:\n {2}recoverySeconds: \d+ # measured/);
});

test('nodes that need a majority and never talk are a problem', { tags: ['simulator'] }, async () => {
  const folder = testFolder('check-');
  const definition = `const values = new Map();
    export default {
      nodes: 3, needs: 'majority', load: { rate: '7' }, hunt: { without: ['kill'] },
      process: () => 'exec sleep 1000',
      ready: async () => true,
      workloads: { counter: () => ({ perform: async (f, value, key) =>
        f === 'add' ? void values.set(key, (values.get(key) ?? 0) + value) : (values.get(key) ?? 0) }) },
    };`;
  writeFileSync(join(folder, 'apart.mjs'), definition);
  const options = ['--environment', 'sim', '--store', folder];
  const { status, stdout, stderr } = await startBallotproof('systems', 'check', join(folder, 'apart.mjs'), ...options)
    .ended;
  expect([status, stdout], stderr).toEqual([1, expect.stringContaining('PROBLEM  partition: the nodes never talked')]);
  const [checked = ''] = globSync(join(folder, 'checks/*'));
  expect(JSON.parse(readFileSync(join(checked, 'run-1/latest/results.json'), 'utf8')).reproduce).toContain('--rate 7 ');
});

test('a slow failover is measured, also beyond its stated time', { tags: ['simulator', 'python3'] }, async () => {
  const folder = testFolder('check-');
  // A node refuses from 1 s to 12 s after a peer has fallen silent. Clients share their counters, and first ask it for 2 s.
  const server = `import socket, sys, threading, time
heard, peers = {}, [peer.split(":") for peer in sys.argv[2].split(",")]
def ask(host, port):
    while True:
        try:
            socket.create_connection((host, int(port)), 0.5).recv(1)
            heard[port] = time.monotonic()
        except OSError: pass
        time.sleep(0.5)
for peer in peers: threading.Thread(target=ask, args=peer).start()
listener = socket.create_server(("127.0.0.1", int(sys.argv[1])))
while True:
    with listener.accept()[0] as client:
        client.send(b"n" if any(1 < time.monotonic() - at < 12 for at in list(heard.values())) else b"y")
`;
  const definition = `import { connect } from 'node:net';
    const values = new Map();
    const serves = ({ address, port }) => new Promise((resolve, reject) =>
      connect(port, address).on('data', (data) => resolve(String(data) === 'y')).on('error', reject));
    export default {
      nodes: 3, needs: 'majority', failoverSeconds: 10, load: { rate: '4' }, hunt: { without: ['kill'] },
      process: ({ port, peers }) => \`exec python3 server.py \${port} \${Object.values(peers).join()}\`,
      ready: serves,
      workloads: { counter: (at) => ({ perform: async (f, value, key) => {
        for (let tries = 0; tries < 4; tries++)
          if (!(await serves(at))) throw new Error('no leader');
          else await new Promise((resolve) => setTimeout(resolve, 500));
        return f === 'add' ? void values.set(key, (values.get(key) ?? 0) + value) : (values.get(key) ?? 0);
      } }) },
    };`;
  writeFileSync(join(folder, 'server.py'), server);
  writeFileSync(join(folder, 'slow.mjs'), definition);
  const options = ['--environment', 'sim', '--store', folder, '--json'];
  const { status, stdout } = await startBallotproof('systems', 'check', join(folder, 'slow.mjs'), ...options).ended;
  const { findings, times } = JSON.parse(stdout);
  expect(findings).toContainEqual({ kind: 'problem', text: expect.stringMatching(/^failover: .* but "failoverS/) });
  expect([status, times.recoverySeconds.proposed]).toEqual([1, 15]);
  expect(times.failoverSeconds.measured).toBeGreaterThan(12);
  expect(times.failoverSeconds.measured).toBeLessThan(20);
});
