import { join } from 'node:path';
import { expect, test } from 'vitest';
import { runCommand } from '#harness/nightly';
import { carrySighting, exactFinding, storedFailure } from '#harness/search';
import { runFiles } from '#harness/stored';
import { repeatableRun } from '#systems';
import { terminalRunner } from '../terminal-runner.ts';
import { tinyStore } from '../testing/tiny-store.ts';

/** Each kill comes in one episode with a pause, so only experiments can tell which of them has lost the writes. */
const faults = '--nemesis pause,kill --when any --episodes pause>down --time-limit 4 --rate 20';

test('a known bug is recognized on real nodes, unless the other faults fail too', {
  tags: ['simulator', 'cc'],
}, async () => {
  using tiny = tinyStore();
  const store = join(tiny.folder, 'store');
  const system = tiny.build('project', ['losesWritesInKill']);
  const request = { seed: 1, store, timeLimitMs: 600_000, signal: new AbortController().signal };
  const runOn = (environment: string, known?: readonly string[]) =>
    runCommand({ ...request, known, command: `run --system ${system} --environment ${environment} ${faults}` });

  const entry = (await runOn('sim')).fingerprint?.replace(/-.*/, '-restart') ?? '';
  const sighted = await runOn('process', [entry]);
  expect(sighted).toMatchObject({ standing: 'known', fingerprint: entry, isExplained: true, names: { own: entry } });
  const files = runFiles(join(store, sighted.directory ?? ''));
  expect(exactFinding(files)).toMatchObject({ isDoubtful: true, test: undefined });

  // With a second bug, the same run may have failed by either.
  tiny.build('project', ['losesWritesInKill', 'forgetsInPause']);
  using runner = terminalRunner(store, { isQuiet: true });
  const carried = await carrySighting(repeatableRun)({
    runner,
    store,
    deadline: request.signal,
    workers: 1,
    directory: files.directory,
    violation: (await storedFailure(files)) ?? expect.unreachable(),
    triggers: { listed: ['restart'], isListed: (needs) => needs.includes('restart') },
    takeOther: () => false,
  });
  expect(carried?.trigger).toEqual({ doubt: expect.stringContaining('the other faults of that time fail so too') });
});
