import { execFileSync } from 'node:child_process';
import { join } from 'node:path';
import { beforeAll, describe, expect, test } from 'vitest';
import { suiteFolder } from '#foundation/testing';
import { printPlace } from '#nemesis';
import { programs, simulate } from './testing/simulate.ts';

describe('places in a program without frame pointers', { tags: ['simulator', 'python3', 'c++'] }, () => {
  const folder = suiteFolder('ballotproof-saver-');
  const program = join(folder, 'saver');
  beforeAll(() => {
    execFileSync('c++', ['-O2', '-fomit-frame-pointer', '-o', program, join(programs, 'saver.cpp')]);
  });

  test('are listed without the steady ones, and the list does not change the run', async () => {
    const args = ['--call', 'watch', program];
    using run = await simulate('place_runs.py', { args, listsPlaces: { paceMs: 400, hasFunctions: true } });
    const places = new Map(run.end.places?.map((one) => [printPlace(one.place), one]));
    expect([...places.keys()].toSorted()).toEqual([
      'create|data/part-*.log|store::Journal::append|main',
      'create|data/version-*',
      'create|data/version-*/log.*',
      'function|store::Journal::rotate',
      'line|a%20rare%20line%20for%20at',
      'open|data/part-*.log|store::Journal::append|main',
      'rename|data/old.log|store::Journal::rotate|main',
      'write|data/part-*.log|store::Journal::append|main',
    ]);
    expect(places.get('rename|data/old.log|store::Journal::rotate|main')).toMatchObject({
      count: 4,
      occurrences: [2, 4, 6, 8].map((seconds) => ({
        node: 'n2',
        isStarting: false,
        atNs: expect.closeTo(seconds * 1e9, -9),
      })),
      fingerprint: expect.stringMatching(/^\w{8}$/),
    });

    using plain = await simulate('place_runs.py', { args });
    expect([plain.end.hash, plain.end.places]).toEqual([run.end.hash, undefined]);
  });

  test('are struck only on the first node that reaches them', async () => {
    using run = await simulate('place_runs.py', { args: ['--call', 'strike', program] });
    // On arm64, the C library renames with another call.
    expect(
      run.logs[0]
        ?.replaceAll(/renameat2?/g, 'rename')
        .trimEnd()
        .split('\n'),
    ).toEqual([
      'n3 1 rename of data/old.log old.log,part-3.log old.log,part-0.log,part-3.log',
      'n3 3 rename of data/old.log old.log,part-3.log part-0.log,part-1.log,part-2.log,part-3.log',
      'n3 1 None old.log,part-3.log old.log,part-1.log',
      'n3 1 write of data/part-0.log old.log,part-3.log part-0.log',
    ]);
    expect(run.logs.slice(1)).toEqual(['', 'no rename\n'.repeat(4)]);
  });
});
