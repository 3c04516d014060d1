import { execFileSync } from 'node:child_process';
import { mkdtempDisposableSync, readFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { isCutLog } from '#foundation';
import { type Options, programs, type Simulated, simulate } from './testing/simulate.ts';

const limitBytes = 100 * 2 ** 20;
const limited = { memoryBytes: { n1: limitBytes } };
const success = { kind: 'exited', node: 'n1', exit: { code: 0 } };

function call(words: readonly string[], options: Options = {}): Promise<Simulated> {
  return simulate('ending_runs.py', { ...options, args: ['--call', ...words] });
}

describe('a simulated node', { tags: ['simulator', 'python3', 'cc'], timeout: 120_000 }, () => {
  test('has its crashed servers reported, but no probe, no killed child and no command beside it', async () => {
    using run = await call(['children']);
    expect(run.events).toMatchObject([
      { kind: 'crashed', exit: { signal: 'SIGBUS', program: expect.stringMatching(/^python/) } },
      { kind: 'executed' },
      { kind: 'crashed', exit: { signal: 'SIGSEGV' } },
      success,
    ]);
  });

  test.each(['briefly', 'shared', 'file', 'children'])('is killed if it takes too much memory: %s', async (way) => {
    using run = await call(['take', way], limited);
    expect(run.events).toEqual([{ ...success, exit: { signal: 'SIGKILL', memoryLimitBytes: limitBytes } }]);
  });

  test('is killed at the same call in each run', async () => {
    using run = await call(['take', 'slowly'], limited);
    using again = await call(['take', 'slowly'], limited);
    expect(run.logs[0]).toMatch(/\n[89]\d\n$/);
    expect([again.end.hash, again.logs]).toEqual([run.end.hash, run.logs]);
  });

  test('is told its limit, and may reserve, share and map more', async () => {
    using run = await call(['spare'], limited);
    expect([run.logs[0], run.events]).toEqual(['100 100 100\n', [success]]);
  });

  test('has its log cut, out of memory, and without secrets in a long line', async () => {
    const logBytes = 5 * 2 ** 20;
    using run = await call(['chatter', 'open-sesame'], { logBytes, secrets: { WORD: 'open-sesame' } });
    const [log = ''] = run.logs;
    expect([log.length, /open|sesame/.test(log)]).toEqual([logBytes, false]);
    expect(isCutLog(join(run.directory, 'nodes/n1/node.log'))).toBe(true);
    expect(Number(readFileSync(join(run.directory, 'nodes/n1/data/held'), 'utf8'))).toBeLessThan(10);
  });

  test('runs sanitizers, which report only real bugs', async () => {
    using folder = mkdtempDisposableSync(join(tmpdir(), 'ballotproof-sanitized-'));
    const cases = [
      ['address', 'overflow', 'heap-buffer-overflow'],
      ['address -static-libasan', 'leak', 'detected memory leaks'],
      ['leak', 'leak', 'detected memory leaks'],
      ['undefined', 'undefined', 'runtime error'],
      ['thread', 'race', 'data race'],
    ] as const;
    const commands = cases.flatMap(([flags, bug], index) => {
      const program = join(folder.path, String(index));
      execFileSync('cc', [
        ...`-fsanitize=${flags}`.split(' '),
        '-pthread',
        '-o',
        program,
        join(programs, 'sanitized.c'),
      ]);
      return [`${program} none`, `${program} ${bug}`];
    });
    using run = await call(['each', ...commands]);
    expect(run.logs[0]?.trimEnd().split('\n')).toEqual(
      cases.flatMap(([, , report]) => ['[0, ""]', expect.stringContaining(report)]),
    );
  });
});
