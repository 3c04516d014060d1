import { describe, expect } from 'vitest';
import { observe, longTest as test } from './testing/acceptance-test.ts';
import { ballotproof } from './testing/ballotproof.ts';

const isolation = '--nemesis partition:isolate@leader --nemesis-interval 30 --time-limit 30';

describe('simulated Patroni', { tags: ['simulator', 'patroni', 'etcd'] }, () => {
  for (const [name, command, expected] of [
    [
      'loses writes in a hunt, which names the trigger',
      'hunt --workers 1',
      /^INVALID: Lost write[^]*Trigger: .*patroni\d/,
    ],
    // The time may end before the hunt has tried each kind of fault.
    [
      'has only valid runs in a synchronous hunt',
      'hunt --workers 1 --set sync=on',
      / [1-9]\d* valid, 0 unknown, 0 invalid/,
    ],
    [
      'keeps synchronous writes in a failover',
      `run set --set sync=on ${isolation}`,
      /^VALID[^]*patroni1, patroni2 reported to lead/,
    ],
  ] as const) {
    test(name, async ({ shell }) => {
      const words = `${command} --system patroni --environment sim --seed 1`.split(' ');
      const { stdout } = await ballotproof(shell, [...words, '--store', shell.storeDirectory]);
      observe(stdout);
      expect(stdout).toMatch(expected);
    });
  }
});
