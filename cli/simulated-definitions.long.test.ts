import { cpSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { execa } from 'execa';
import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest';
import { unwrapped } from '#foundation';
import { testFolder } from '#foundation/testing';
import { callNumber } from '#simulator/tracer/call-numbers';
import { callBallotproof } from './testing/call-ballotproof.ts';

let folder = '';
beforeEach(() => {
  folder = testFolder('simulated-definitions-');
  vi.stubEnv('TMPDIR', folder); // a check with problems keeps its runs there
});
afterEach(() => {
  vi.unstubAllEnvs();
});

/** A definition whose node runs `start`, a line of Python, and then only reads its clock. The clients keep the data. `keys` are added. */
function definition(start = 'pass', keys = ''): string {
  const node = `import ctypes, os, time\n${start}\nwhile True: time.time(); time.sleep(0.05)\n`;
  writeFileSync(join(folder, 'node.py'), node);
  writeFileSync(
    join(folder, 'store.mjs'),
    `const values = new Map();
     const perform = async (f, value, key) => (f === 'write' ? void values.set(key, value) : (values.get(key) ?? null));
     export default {
       nodes: 1,
       process: ({ data }) => 'exec python3 -S node.py ' + data,
       ready: async () => true,
       without: ['cas'],
       workloads: { register: () => ({ perform }) },
       ${keys}
     };`,
  );
  return join(folder, 'store.mjs');
}

async function check(start?: string, keys?: string): Promise<readonly [number | null, readonly string[]]> {
  const { status, stdout } = await callBallotproof(
    'systems',
    'check',
    definition(start, keys),
    '--environment',
    'sim',
    '--store',
    folder,
  );
  return [
    status,
    unwrapped(stdout)
      .split('\n')
      .map((line) => line.trim().replace(/ {2,}/, ' ')),
  ];
}

describe('a simulated definition', { tags: ['simulator', 'python3'] }, () => {
  test.each([
    ['time.time()', 0],
    ['pass', 2],
  ])('counts a wrong clock only if the server, and not just a helper, reads it: %s', async (work, status) => {
    const helper = 'os.fork() or os.execv("/bin/sh", ["sh", "-c", "while sleep 1; do date; done"])';
    const system = definition(`import socket; own = socket.socket(); ${helper}\nwhile True: ${work}; time.sleep(0.05)`);
    const options = '--environment sim --nemesis clock:strobe --nemesis-interval 6 --time-limit 6 --rate 10 --seed 1';
    const ended = await callBallotproof('run', '--system', system, ...options.split(' '), '--store', folder);
    expect([ended.status, ended.stdout.includes('no node read its wall clock')]).toEqual([status, status === 2]);
  });

  test('has a report with its hash, its limits and the measured clock rate, and "check" writes the same', async () => {
    const options = '--environment sim --nemesis clock:rate --nemesis-interval 4 --time-limit 4 --rate 40 --seed 1';
    const system = definition('print(time.strftime("%F %H"), flush=True)');
    await callBallotproof(
      'run',
      '--system',
      system,
      ...options.split(' '),
      '--start-date',
      '2031-02-03T04:05',
      '--store',
      folder,
    );
    const read = (name: string): string => readFileSync(join(folder, 'latest', name), 'utf8');
    const reports = (): readonly string[] => ['summary.txt', 'report.html', 'results.json'].map(read);
    const [summary, page, results = ''] = reports();
    const { hash, calls, packets } = JSON.parse(read('simulation.json'));
    const { facts, directory } = JSON.parse(results);
    expect(read('nodes/n1/node.log')).toBe('2031-02-03 04\n');
    expect(summary).toContain(' --start-date 2031-02-03T04:05:00Z ');
    expect(facts.simulation).toEqual({ hash, calls, packets });
    for (const text of [summary, page]) {
      expect(text).toContain(`Hash of ${calls} system calls and ${packets} packets: ${hash}`);
      expect(text).toContain('cannot see races between two system calls');
    }
    const [, measured, asked] = /on n1 read clocks that ran at (\S+) \(asked: (\S+)\)/.exec(page ?? '') ?? [];
    expect(Number(measured)).toBeCloseTo(Number(asked), 2);
    await callBallotproof('check', directory);
    expect(reports()).toEqual([summary, page, results]);
  });

  test('is the same run from another folder and with a longer PATH, but not in another version', async () => {
    const root = join(import.meta.dirname, '..');
    const copy = join(folder, 'a copy of Ballotproof at a longer path');
    const system = join(root, 'examples/systems/my-kv-process.yaml');
    const options = '--environment sim --nodes 1 --nemesis none --time-limit 1 --rate 20 --seed 1'.split(' ');
    await callBallotproof('run', '--system', system, ...options, '--store', folder);
    for (const name of ['bin', 'dist', 'package.json']) cpSync(join(root, name), join(copy, name), { recursive: true });
    symlinkSync(join(root, 'node_modules'), join(copy, 'node_modules'));
    const replay = ['replay', join(folder, 'latest'), '--store', join(folder, 'replays')];
    const env = { PATH: `${copy}:${folder}:${process.env['PATH']}` };
    const { stdout } = await execa(process.execPath, [join(copy, 'bin/ballotproof.mjs'), ...replay], { env });
    expect(stdout).toMatch(/^VALID: the same run/);

    const record = join(folder, 'latest/simulation.json');
    const { model: _, ...older } = JSON.parse(readFileSync(record, 'utf8'));
    writeFileSync(record, JSON.stringify(older));
    expect(unwrapped((await callBallotproof(...replay)).stdout)).toMatch(
      /another version of Ballotproof made the stored run/,
    );
  });

  test('has power failures after which a peer gets a FIN, and others after which it gets a reset', async () => {
    const peer = `import socket
own = int(os.uname().nodename[1:])
server = socket.create_server(('127.0.0.1', 20000 + 100 * own))
while own == 1:
    time.sleep(0.1)
    with socket.socket() as link:
        try: link.connect(('127.0.0.1', 20200))
        except OSError: continue
        for option in [(1, 9, 1), (6, 4, 1), (6, 5, 1)]: link.setsockopt(*option)  # a keepalive probe each second
        try: print(link.recv(1), flush=True)
        except OSError as error: print(error.strerror, flush=True)
links = [server.accept()]`;
    const system = definition(peer);
    const options =
      '--environment sim --nodes 2 --nemesis power@n2 --nemesis-interval 3 --time-limit 15 --rate 2 --seed 1'.split(
        ' ',
      );
    const { stderr } = await callBallotproof('run', '--system', system, ...options, '--store', folder);
    const log = readFileSync(join(folder, 'latest/nodes/n1/node.log'), 'utf8').split('\n');
    expect(log, stderr).toEqual(expect.arrayContaining(["b''", 'Connection reset by peer']));
  });

  test('has its pause proved although its client program has no read that could ask the node', async () => {
    const system = join(import.meta.dirname, '../examples/systems/feed.yaml');
    const options = '--environment sim --nemesis pause --time-limit 4 --nemesis-interval 4 --rate 20 --seed 1'.split(
      ' ',
    );
    const { stdout } = await callBallotproof('run', 'watch', '--system', system, ...options, '--store', folder);
    expect(stdout).toMatch(/^VALID[^]*Faults that took effect: .*1 pause/);
  });

  test('passes "systems check" if it repeats', async () => {
    const lines = ['ok kill: "kill n1" took effect', expect.stringMatching(/^ok repeat: /)];
    expect(await check()).toEqual([0, expect.arrayContaining(lines)]);
  });

  test('"systems check" names what it has not seen at work', async () => {
    const keys = 'actions: { flush: async () => false }, leader: async () => false';
    const lines = [/^UNKNOWN the fault "flush" /, /^UNKNOWN the check "leader" /].map((line) =>
      expect.stringMatching(line),
    );
    expect(await check('pass', keys)).toEqual([2, expect.arrayContaining(lines)]);
  });

  test('"systems check" shows a violation in another workload', async () => {
    const keys = "workloads: { register: () => ({ perform }), 'unique-ids': () => ({ perform: async () => 7 }) }";
    expect(await check('pass', keys)).toEqual([
      1,
      expect.arrayContaining([expect.stringMatching(/^INVALID Duplicate/)]),
    ]);
  });

  // The link has the real inode number of the pipe, which grows from run to run.
  const grown = 'size = int(os.readlink("/proc/self/fd/%d" % os.pipe()[0])[6:-1]) % 1000000';
  test.each([
    [
      'sleeps longer in the second run',
      `${grown}; time.sleep(0.01 + size / 1e7)`,
      /^PROBLEM repeat: .* First run: at .* of n1 calls /,
    ],
    [
      'logs more in the second run',
      `${grown}; print(size, flush=True)`,
      /^PROBLEM repeat: .* line \d of nodes\/n1\/node.log/,
    ],
    [
      'uses an unsupported call',
      `ctypes.CDLL(None).syscall(${callNumber('nfsservctl')})`,
      /^PROBLEM simulation: .* uses the system call /,
    ],
  ])('fails "systems check" if it %s', async (_what, start, line) => {
    expect(await check(start)).toEqual([1, expect.arrayContaining([expect.stringMatching(line)])]);
  });
});
