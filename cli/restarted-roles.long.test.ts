import { describe, expect, test } from 'vitest';
import { runStack } from './testing/run-stack.ts';

// The acceptance case `roles` runs the same system with real faults, and in containers.
describe('a role that always restarts', { tags: ['python3', 'simulator'] }, () => {
  const calm = '--environment sim --nemesis none --time-limit 3';

  test('may die of an exception, and the leader may be in a role without clients', async () => {
    const { status, output } = await runStack('processes', calm);
    expect(status, output).toBe(0);
    expect(output).toMatch(/worker ended by itself and was restarted \d+ time[^]*leader: db reported to lead/);
  });

  test('is killed and paused between two lives', async () => {
    const faults = '--environment sim --nemesis kill@worker,pause@worker --nemesis-interval 3 --time-limit 6';
    const { status, output } = await runStack('processes', faults, '--set', 'worker_is=true');
    expect(status, output).toBe(0);
    expect(output).toContain('Faults that took effect: 2 of 2');
  });

  test.each([
    ['nowhere', 254, /worker exited with status 127\. .*nowhere: not found/],
    ['false', 254, /worker exited with status 1\. It was restarted \d+ times/],
    ['mkdir /tmp/first && sleep 2; false', 2, /UNKNOWN: worker did not stay up at the end/],
    ['sleep 2; kill -SEGV $$; :', 1, /INVALID: .*worker.*SIGSEGV/],
  ])('with the program "%s" gives the status %i', async (program, expected, words) => {
    const { status, output } = await runStack('processes', calm, '--set', `worker_is=${program}`);
    expect([status, output]).toEqual([expected, expect.stringMatching(words)]);
  });
});
