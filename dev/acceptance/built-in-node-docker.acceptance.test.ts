import { describe, expect } from 'vitest';
import type { RunResults } from '#cli';
import { DockerEnvironment } from '#harness/cluster';
import { expectBreakShown } from '../../cli/quorum/testing/shown-break.ts';
import { steeringContract } from '../../harness/cluster/testing/steering-contract.ts';
import { test } from './testing/acceptance-test.ts';
import { ballotproof, expectJson } from './testing/ballotproof.ts';

const kinds = ['partition', 'kill', 'pause', 'clock'];

describe('in containers', { tags: ['docker'] }, () => {
  test('fast rounds and reads by lease are valid under each kind of fault, and the run replays', async ({ shell }) => {
    const setting = '--nodes 5 --protocol fast-flexible --phase1 3 --classic 3 --fast 4 --reads lease';
    const load = `--nemesis ${kinds.join()} --nemesis-interval 6 --time-limit 26 --rate 200 --seed 7`;
    const words = `run register --environment docker ${setting} ${load} --json`.split(' ');
    const ended = await ballotproof(shell, [...words, '--store', shell.storeDirectory]);
    const { verdict, sentence, facts, directory } = expectJson<RunResults>(ended);
    expect(verdict, sentence).toBe('valid');
    const effective = facts.windows.filter(({ outcome }) => outcome === 'effective');
    expect(new Set(effective.map(({ kind }) => kind))).toEqual(new Set(kinds));
    expect(facts.protocol.fast, 'fast decisions').toBeGreaterThan(0);
    const replayed = await ballotproof(shell, ['replay', directory]);
    expect(replayed.status, replayed.stdout).toBe(0);
  });

  test('quorums that do not intersect are broken, and safe ones survive the same schedule', () =>
    expectBreakShown('docker', ['choose']));
});

describe('steering in containers', { tags: ['docker'] }, () => {
  steeringContract(new DockerEnvironment());
});
