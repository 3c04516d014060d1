import { spawn } from 'node:child_process';
import { mkdirSync, readdirSync, readFileSync, realpathSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { describe, expect, onTestFinished, test } from 'vitest';
import { testFolder } from '#foundation/testing';
import type { CallRule } from '#interfaces';
import { signalProcess } from '../../process/spawn-node.ts';
import { TracedCalls } from './traced-calls.ts';
import { tryTracing } from './try-tracing.ts';

const patience = { interval: 10 };
const rule: CallRule = { call: 'write', files: null, nth: 1, delayMs: 0, outcome: 'EIO' };
const write = 'os.write(file, b"x")';

/** A Python program with threads, as the child of a shell. Only the shell is named to the tracer. */
async function startWriter() {
  const directory = realpathSync(testFolder('ballotproof-calls-'));
  const data = join(directory, 'data');
  mkdirSync(data);
  const script = join(import.meta.dirname, 'testing/writer.py');
  const shell = spawn('sh', ['-c', 'python3 "$0"; true', script], { cwd: data, detached: true });
  const { pid = 0 } = shell;
  const ended = new Promise((resolve) => shell.once('exit', (_, signal) => resolve(signal)));
  const calls = new TracedCalls({ node: 'n1', directory, processes: async () => [pid] });
  onTestFinished(async () => {
    signalProcess(-pid, 'SIGKILL');
    await calls[Symbol.asyncDispose]();
  });
  const lines = createInterface({ input: shell.stdout })[Symbol.asyncIterator]();
  const answer = async (): Promise<unknown> => (await lines.next()).value;
  const send = (line: string): void => void shell.stdin.write(`${line}\n`);
  await answer();
  return {
    pid,
    data,
    calls,
    ended,
    send,
    answer,
    ask: (line: string): Promise<unknown> => {
      send(line);
      return answer();
    },
    content: (): string => readFileSync(join(data, 'file'), 'utf8'),
    untilHit: async (): Promise<void> => {
      await expect.poll(async () => (await calls.hits())[0]?.count, patience).toBe(1);
    },
  };
}

describe('a traced program', { tags: ['tracing', 'python3'] }, () => {
  test('is what doctor tries', async () => {
    expect(await tryTracing()).toBeNull();
  });

  test.each([
    ['os.write(file, b"b" * 30)', 500, 12],
    ['os.writev(file, [b"b" * 5, b"b" * 1100])', 500, 524],
    ['os.pwrite(os.open("file", os.O_WRONLY), b"b" * 100, 450)', 450, 62],
  ])('halts at %s, which can be torn at the end of a sector', async (line, at, keptBytes) => {
    const { calls, ask, send, data, untilHit, content } = await startWriter();
    await calls.arm([{ ...rule, outcome: 'halt-before', tears: { device: statSync(data).dev, sparedInodes: [] } }]);
    expect(await ask('os.write(file, b"a" * 500)')).toBe('500');
    send(line);
    await untilHit();
    expect((await calls.hits())[0]?.first?.torn).toMatchObject({
      at,
      kept: btoa('b'.repeat(keptBytes)),
      replaced: btoa('a'.repeat(500 - at)),
    });
    expect(content()).toBe('a'.repeat(500));
  });

  test('gets errors from the nth call on, also in new children, until it is disarmed', async () => {
    const { calls, ask, content } = await startWriter();
    await calls.arm([{ ...rule, nth: 2, outcome: 'ENOSPC' }]);
    expect([await ask(write), await ask(write)]).toEqual(['1', 'ENOSPC']);
    expect(await ask('os.system("echo y | tee -a file >/dev/null 2>&1") != 0')).toBe('True');
    expect(await calls.hits()).toEqual([
      { count: 2, first: { kinds: ['write'], name: 'write', path: 'data/file', isLog: false } },
    ]);
    await calls.arm([{ ...rule, call: 'sync' }]);
    expect([await ask('os.fdatasync(file)'), await ask(write)]).toEqual(['EIO', '1']);
    await calls.disarm();
    expect([await ask('os.fsync(file)'), content()]).toEqual(['None', 'xx']);
  });

  test.each([
    ['halt-before', 'x'],
    ['halt-after', 'xx'],
  ] as const)('with %s the second write has written "%s", and answers no more', async (outcome, written) => {
    const { pid, calls, ask, send, answer, content, untilHit } = await startWriter();
    await calls.arm([{ ...rule, nth: 2, outcome }]);
    await ask(write);
    send(write);
    await untilHit();
    send('"another thread"');
    await calls.disarm();
    signalProcess(pid, 'SIGKILL'); // only the shell
    expect([await answer(), content()]).toEqual([undefined, written]);
  });

  test('may have a kernel thread of io_uring as its newest thread', async ({ skip }) => {
    const { calls, ask } = await startWriter();
    // io_uring_setup, with the flag IORING_SETUP_SQPOLL
    const setUp = '(c := __import__("ctypes")).CDLL(None).syscall(425, 1, (c.c_uint32 * 30)(0, 0, 2)) >= 0';
    skip((await ask(setUp)) === 'False', 'this machine forbids io_uring');
    await calls.arm([rule]);
    expect(await ask(write)).toBe('EIO');
  });

  test('syncs by a write to a file with O_DSYNC', async () => {
    const { calls, ask } = await startWriter();
    const synced = await ask('os.open("synced", os.O_WRONLY | os.O_CREAT | os.O_DSYNC)');
    await calls.arm([{ ...rule, call: 'sync' }]);
    expect([await ask(write), await ask(`os.write(${String(synced)}, b"x")`)]).toEqual(['1', 'EIO']);
  });

  test('halts after a rename, which is reported with both names', async () => {
    const { calls, send, data, untilHit } = await startWriter();
    await calls.arm([{ ...rule, call: 'rename', files: 'new', outcome: 'halt-after' }]);
    send('os.rename("file", "new", src_dir_fd=os.open(".", os.O_RDONLY))');
    await untilHit();
    expect(await calls.hits()).toMatchObject([{ first: { path: 'data/file', to: 'data/new' } }]);
    expect(readdirSync(data)).toEqual(['new']);
  });

  test('waits at a delayed write while its other threads and its log go on', async () => {
    const { calls, ask, send, answer, content, untilHit } = await startWriter();
    await calls.arm([{ ...rule, delayMs: 3_600_000, outcome: 'run' }]);
    send(write);
    await untilHit();
    expect(await ask('os.dup2(os.open("log", os.O_WRONLY | os.O_CREAT), 2) and os.write(2, b"abc")')).toBe('3');
    expect(await ask('os.write(os.open("../trace", os.O_WRONLY | os.O_CREAT), b"ab")')).toBe('2');
    expect(content()).toBe('');
    await calls.disarm();
    expect([await answer(), content()]).toEqual(['1', 'x']);
    await calls.arm([{ ...rule, delayMs: 20, outcome: 'run' }]);
    expect([await ask(write), content()]).toEqual(['1', 'xx']);
  });

  test('can be paused and continued, and dies with its tracer, while another program is not touched', async () => {
    const [{ pid, calls, ask, ended }, other] = await Promise.all([startWriter(), startWriter()]);
    await calls.arm([rule]);
    expect(await calls.isPaused()).toBe(false);
    signalProcess(-pid, 'SIGSTOP');
    await expect.poll(() => calls.isPaused(), patience).toBe(true);
    signalProcess(-pid, 'SIGCONT');
    await expect.poll(() => calls.isPaused(), patience).toBe(false);
    expect([await ask(write), await other.ask(write)]).toEqual(['EIO', '1']);
    await calls[Symbol.asyncDispose]();
    expect([await ended, await other.ask(write)]).toEqual(['SIGKILL', '1']);
    await expect(calls.hits()).rejects.toThrow('the tracer of n1 failed: it has ended.');
  });
});
