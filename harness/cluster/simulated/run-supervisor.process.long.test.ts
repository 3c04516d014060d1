import { once } from 'node:events';
import { closeSync, existsSync, readFileSync } from 'node:fs';
import { createServer } from 'node:net';
import { homedir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { describe, expect, onTestFinished, test, vi } from 'vitest';
import { testFolder } from '#foundation/testing';
import { effectDifference, firstDifference } from '#simulator';
import { nodes, type Options, programs, type Simulated, simulate } from './testing/simulate.ts';

function call(words: readonly string[], options: Options = {}): Promise<Simulated> {
  return simulate('whole_runs.py', { ...options, args: ['--call', ...words] });
}

describe('a simulation', { tags: ['simulator', 'python3'] }, () => {
  test('has another hash if one byte of a packet differs, and another order and random bytes with another seed', async () => {
    using first = await call(['race', 'word']);
    using changed = await call(['race', 'work']);
    expect(changed.logs).toEqual(first.logs);
    expect(changed.end.hash).not.toBe(first.end.hash);
    expect(firstDifference(first.trace, changed.trace, nodes)?.one).toMatch(/4 bytes \(checksum \w+\) from n1 to n1$/);

    using other = await call(['race', 'word'], { seed: 2 });
    const [order, bytes] = first.logs[0]?.split(' ') ?? [];
    expect(other.logs[0]).toMatch(/^[a-d]{40} \w{16}\n$/);
    expect(other.logs[0]).not.toContain(order);
    expect(other.logs[0]).not.toContain(bytes);
  });

  test('that is comparable stays the same with more log lines, and differs in the data that is written', async () => {
    using silent = await call(['save', '0', 'word'], { isComparable: true, tracesEffects: true });
    using chatty = await call(['save', '9', 'word'], { isComparable: true, tracesEffects: true });
    using changed = await call(['save', '9', 'work'], { isComparable: true, tracesEffects: true });
    expect(chatty.logs[0]).toContain('hello');
    expect(chatty.end.hash).toBe(silent.end.hash);
    const { first } = effectDifference([silent.trace, changed.trace], () => Number.POSITIVE_INFINITY);
    expect(first).toMatchObject({ host: 0, one: { kind: 'write' }, other: { kind: 'write' }, isSame: false });
  });

  test('hides a secret in the log, also if it is written in parts, and tells how a node ended', async () => {
    using run = await call(['leak', 'open-sesame'], { secrets: { PASSWORD: 'open-sesame' } });
    expect(run.logs[0]).toMatch(/^first .+\nlast .+$/);
    expect(run.logs[0]).not.toMatch(/open|sesame/);
    expect(run.events).toEqual([{ kind: 'exited', node: 'n1', exit: { signal: 'SIGABRT' } }]);
  });

  test('keeps the time of each line of a log that is read during the run', async () => {
    using run = await call(['dated']);
    expect(run.logs[0]).toBe('early\nlate\n[(6, 0), (11, 5)]\n');
  });

  test('keeps its memory when nobody reads a connection, and leaves the files of the moment at which it ends', async () => {
    using run = await call(['flood'], { untilNs: 630e9 });
    const { reason, memoryBytes } = run.end;
    expect(reason).toEqual({ kind: 'until' });
    expect(readFileSync(join(run.directory, 'nodes/n1/data/minute'), 'utf8')).toBe('10');
    expect(Math.max(...memoryBytes) - Number(memoryBytes[0])).toBeLessThan(100e6); // of 1000 MB on offer
  });

  test('gives a node none of the descriptors that the command has inherited', async () => {
    const { callNumber, check, syscall } = await import('#simulator/tracer');
    // Node hides low descriptors from its children, but passes high ones on.
    const duplicateFrom = 0;
    const inherited = check(syscall(callNumber('fcntl'), 2, duplicateFrom, 200), 'fcntl');
    onTestFinished(() => closeSync(inherited));
    using run = await call(['list_descriptors']);
    expect(run.logs[0]).toBe('0 1 2\n');
  });

  test.each([
    ['thread.closeCopies()', 'a thread holds no copied descriptor between its calls'],
    ['this.#arriving.shift()', 'a connection delivers each packet once, in order'],
  ])('stops at an invariant if the supervisor leaves out %s', async (expression, fact) => {
    vi.stubEnv('NODE_OPTIONS', `--import=${pathToFileURL(join(programs, '../sabotage.ts')).href}`);
    vi.stubEnv('BALLOTPROOF_SABOTAGE', expression);
    const errors = vi.spyOn(process.stderr, 'write').mockReturnValue(true);
    onTestFinished(() => {
      vi.unstubAllEnvs();
      errors.mockRestore();
    });
    await expect(call(['race', 'word'])).rejects.toThrow('the supervisor of the simulation ended with status 1');
    expect(errors.mock.calls.map(([text]) => String(text)).join('')).toContain(`does not hold: ${fact}`);
  });

  test('keeps the loopback ports and abstract names of containers apart, and gives them their addresses', async () => {
    const networks = { n2: { address: '172.28.0.5', ownLoopback: true }, n3: { ownLoopback: true } };
    using run = await call(['containers'], { networks });
    expect(run.logs).toEqual([
      'ECONNREFUSED n2<10.0.0.1 n3<10.0.0.1\n',
      'n2<127.0.0.1 n2<127.0.0.1 ECONNREFUSED n2<172.28.0.5\n',
      'n3<127.0.0.1 n3<127.0.0.1 ECONNREFUSED n2<10.0.0.3\n',
    ]);
  });

  test('refuses threads that pass messages on for ever', async () => {
    using run = await call(['multiply_datagrams'], { untilNs: 10e9 });
    expect(run.end.reason).toEqual({ kind: 'refused', sentence: expect.stringMatching(/on n1 spins: .* in a loop\./) });
  });

  test('refuses multicast', async () => {
    using run = await call(['join_group']);
    expect(run.end.reason).toEqual({
      kind: 'refused',
      sentence: expect.stringMatching(/^python\S* on n1 uses multicast/),
    });
  });

  test('lets no write of a node reach the machine', async () => {
    const name = `ballotproof-written-${process.pid}`;
    const paths = ['/tmp', '/var/tmp', '/var', homedir(), programs].map((folder) => join(folder, name));
    using run = await call(['write_files', ...paths]);
    expect(run.logs[0]).toBe('written\n');
    expect(paths.filter((path) => existsSync(path))).toEqual([]);
  });

  test('refuses a unix socket of the real machine', async () => {
    const folder = testFolder('ballotproof-outside-');
    const path = join(folder, 'socket');
    let connections = 0;
    const server = createServer((socket) => {
      connections += 1;
      socket.destroy();
    }).listen(path);
    onTestFinished(() => {
      server.close();
    });
    await once(server, 'listening');
    using run = await call(['dial_unix', path]);
    expect(run.end.reason).toEqual({
      kind: 'refused',
      sentence: expect.stringContaining(`connects to "${path}", which is outside the simulated cluster`),
    });
    expect(connections).toBe(0);
  });
});
