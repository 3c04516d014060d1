import { describe, expect, test } from 'vitest';
import { callStack } from './testing/run-stack.ts';

// The acceptance case `roles` runs the same system with real faults, and in containers.
describe('a role that always restarts', { tags: ['python3', 'simulator'] }, () => {
  const calm = '--environment sim --nemesis none --time-limit 3';

  const withoutDb = '--environment sim --nemesis kill@db --nemesis-interval 3 --time-limit 3';

  test('may die of an exception in a fault, and the leader may be in a role without clients', async () => {
    const { status, output } = await callStack('processes', withoutDb);
    expect(status, output).toBe(0);
    expect(output).toMatch(/leader: db reported to lead[^]*worker ended by itself and was restarted \d+ time/);
  });

  test('is killed and paused between two lives', async () => {
    const faults = '--environment sim --nemesis kill@worker,pause@worker --nemesis-interval 3 --time-limit 6';
    const { status, output } = await callStack('processes', faults, '--set', 'worker_is=python3 -S stack.py job');
    expect(status, output).toBe(0);
    expect(output).toContain('Faults that took effect: 2 of 2');
  });

  test.each([
    ['rounds=20', /UNKNOWN: worker keeps failing without a fault.*TypeError/],
    ['worker_is=python3 -S stack.py login', /UNKNOWN: the role worker never worked/],
    ['worker_is=python3 -S stack.py tired', /UNKNOWN: the role worker worked before the faults, but not after them/],
  ])('is no pass with %s', async (setting, words) => {
    const { status, output } = await callStack('processes', withoutDb, '--set', setting);
    expect([status, output]).toEqual([2, expect.stringMatching(words)]);
  });

  test.each([
    ['nowhere', 254, /worker exited with status 127 .*nowhere: not found/],
    ['false', 254, /worker exited with status 1 .* It was restarted \d+ times/],
    ['mkdir /tmp/first && sleep 2; false', 2, /UNKNOWN: worker did not stay up at the end/],
    ['sleep 2; kill -SEGV $$; :', 1, /INVALID: .*worker.*SIGSEGV/],
  ])('with the program "%s" gives the status %i', async (program, expected, words) => {
    const { status, output } = await callStack('processes', calm, '--set', `worker_is=${program}`);
    expect([status, output]).toEqual([expected, expect.stringMatching(words)]);
  });
});

describe('a stack that promises recovery', { tags: ['python3', 'simulator'] }, () => {
  test.each([
    ['failed_restarts=12', 'db', /^VALID[^]*the role "worker" \(no operation needed it\)/],
    ['path=health', 'db', /^UNKNOWN: the role db was not tested[^]*To do: .*--write/],
    ['path=private', 'db', /^UNKNOWN: every response had the status 401[^]*To do: .*login/],
    ['path=session', 'db', /^INVALID: Liveness violation: web did not serve GET .*status 401/],
    [
      'failed_restarts=9999',
      'worker',
      /^INVALID: Liveness violation: worker did not come back.*another worker has the lock/,
    ],
  ])('with %s, after a kill of %s', async (setting, role, words) => {
    const faults = `--environment sim --nemesis kill@${role} --nemesis-interval 3 --time-limit 3`;
    expect((await callStack('site', faults, '--set', setting)).output).toMatch(words);
  });
});
