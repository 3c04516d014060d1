import { describe, expect, test } from 'vitest';
import { callStack } from './testing/run-stack.ts';

describe('a service whose replicas are all replaced', { tags: ['python3', 'simulator'] }, () => {
  const options = '--environment sim --nemesis replace-member@db:all --nemesis-interval 3 --time-limit 3';

  test('is valid if each new member copies the data', async () => {
    const { status, output } = await callStack('replicas', options);
    expect(status, output).toBe(0);
    expect(output).toContain('1 of 1 (1 replace-member)');
  });

  test('is invalid if a new member copies no data', async () => {
    const { status, output } = await callStack('replicas', options, '--set', 'bug=no-copy');
    expect([status, output]).toEqual([1, expect.stringContaining('linearizab')]);
  });
});
