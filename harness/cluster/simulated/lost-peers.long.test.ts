import { join } from 'node:path';
import { execa } from 'execa';
import { describe, expect, test } from 'vitest';
import { programs, python, simulate } from './testing/simulate.ts';

/** The cases of lost_peers.py. A peer keeps its new address, so `moved` comes last. */
const outcomes: Readonly<Record<string, string>> = {
  vanished: 'sending ECONNRESET, probing ECONNRESET, waiting nothing',
  'short-cut': 'FIN',
  'long-cut': 'nothing',
  moved: 'FIN, then EHOSTUNREACH after 2 s',
};
const lines = Object.entries(outcomes).map(([name, outcome]) => `${name}: ${outcome}`);

describe.concurrent('a peer that is lost looks the same', { tags: ['python3'] }, () => {
  test('in the simulator', { tags: ['simulator'] }, async () => {
    using run = await simulate('lost_peers.py', { args: Object.keys(outcomes) });
    expect(run.logs[0]?.trimEnd().split('\n')).toEqual(lines);
  });

  test('on Linux', { tags: ['root', 'iproute2'] }, async () => {
    const program = [python(), '-S', '-B', join(programs, 'lost_peers.py')];
    const runs = Object.keys(outcomes).map((name) =>
      execa('unshare', ['--net', ...program, name], { timeout: 120_000 }),
    );
    expect((await Promise.all(runs)).map(({ stdout }) => stdout)).toEqual(lines);
  });
});
