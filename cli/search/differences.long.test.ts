import { execFileSync } from 'node:child_process';
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { unwrapped } from '#foundation';
import { testFolder } from '#foundation/testing';
import { callBallotproof } from '../testing/call-ballotproof.ts';

/** Each replaces a text of the correct store. */
const changes = {
  /** Nothing announces this pause, so chance hardly ever puts a kill into its last 3 ms. */
  pauses: ['if (++writes % COMPACT_EVERY == 0) compact();', 'if (++writes % 2 == 0) { usleep(20000); usleep(3000); }'],
  emptiesInPause: ['usleep(3000);', 'ftruncate(journal, 0); usleep(3000); save_values(journal);'],
  /** Its luck follows from the time of its start, so one more call before that gives another run. */
  isMoody: [
    'for (;;) {',
    'struct timespec now; clock_gettime(CLOCK_MONOTONIC, &now); srand(now.tv_nsec); for (;;) { usleep(6000 + rand() % 9000);',
  ],
  getsStuck: ['srand(now.tv_nsec);', 'srand(now.tv_nsec); if (count > 0 && rand() % 8 == 0) pause();'],
  timesItself: [
    '  load();',
    '  struct timespec a, b; clock_gettime(CLOCK_MONOTONIC, &a); clock_gettime(CLOCK_MONOTONIC, &b); fprintf(stderr, "%ld\\n", 1000 / (b.tv_nsec - a.tv_nsec)); load();',
  ],
  logs: ['  load();', '  load(); fputs("loaded\\n", stderr);'],
} as const;

type Build = readonly (keyof typeof changes)[];

async function hunt(builds: Readonly<Record<'system' | 'baseline', Build>>, options: string) {
  const folder = testFolder('ballotproof-differences-');
  const correct = readFileSync(join(import.meta.dirname, '../testing/compacting-store.c'), 'utf8');
  const keys = [
    'nodes: 1',
    'process: exec ./kv {port} {data}',
    'register: { read: "GET /{key}", write: "PUT /{key} {value}" }',
    'hunt: { without: [partition, stop, pause, restart, starve, stall, crash, link, connection, clock, baseline-data] }',
  ];
  const systems = Object.entries(builds).flatMap(([option, names]) => {
    const cwd = join(folder, option);
    const input = names.reduce((text, name) => text.replace(changes[name][0], changes[name][1]), correct);
    mkdirSync(cwd);
    execFileSync('cc', ['-w', '-DFIXED', '-include', 'time.h', '-o', 'kv', '-x', 'c', '-'], { cwd, input });
    writeFileSync(join(cwd, 'kv.yaml'), `${keys.join('\n')}\n`);
    return [`--${option}`, join(cwd, 'kv.yaml')];
  });
  const words = `--environment sim --workers 1 --seed 1 --no-explain ${options}`.split(' ');
  const ended = await callBallotproof('hunt', ...systems, ...words, '--store', join(folder, 'store'));
  return { ...ended, stdout: unwrapped(ended.stdout) };
}

describe('a hunt with a baseline', { tags: ['simulator', 'cc'], timeout: 600_000 }, () => {
  test('strikes where the builds differ, although the change also adds a log line', async () => {
    const { stdout, stderr } = await hunt(
      { system: ['pauses', 'emptiesInPause', 'logs'], baseline: ['pauses'] },
      '--seeds 2 --rate 10',
    );
    expect(stderr).toMatch(/with a fault where the builds differ.*\nrun \d+ has failed/);
    expect(stdout, stderr).toMatch(/^INVALID: 1 new finding\.\nNew: .*\n +It fails \d+ of \d+ runs, and 0 of/);
  });

  test('does not accuse a change that divides by the time between two readings of the clock', async () => {
    const { stdout, stderr } = await hunt({ system: ['timesItself'], baseline: [] }, '--seeds 2 --rate 10');
    expect(stderr).toContain('on both builds');
    expect(stdout, stderr).toMatch(/^VALID: /);
  });

  const kills = '--nemesis kill --nemesis-interval 1 --rate 5 --seeds 5';

  test('excuses a node that gets stuck on both builds, although a log line gives them different runs', async () => {
    const old: Build = ['isMoody', 'getsStuck'];
    const { stdout, stderr } = await hunt({ system: [...old, 'logs'], baseline: old }, kills);
    expect(stderr).toMatch(/the faults of that run, seed \d+: the baseline fails/);
    expect(stdout, stderr).toMatch(/^VALID: [^]*what trouble of the baseline may hide/);
  });

  test('does not excuse it beside a log line if only the change gets stuck', async () => {
    const { stdout, stderr } = await hunt({ system: ['isMoody', 'getsStuck', 'logs'], baseline: ['isMoody'] }, kills);
    expect(stdout, stderr).toMatch(/^UNKNOWN: a run ended unknown, and may hide a bug: the cluster took no write/);
  });
});
