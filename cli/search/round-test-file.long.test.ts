import { copyFileSync, readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { StoreFull } from '#foundation';
import { runAndReport, type TestRunner } from '#harness/run';
import { type HuntedSystem, withTestFiles } from '#harness/search';
import { loadSystem } from '#systems';
import { callBallotproof } from '../testing/call-ballotproof.ts';
import { type CompactingStore, compactingStore } from '../testing/compacting-store.ts';

describe('the test file of a hunt', { tags: ['simulator', 'python3', 'cc'], timeout: 300_000 }, () => {
  let store: CompactingStore;
  let hunt: Readonly<{ report: HuntedSystem; stderr: string; path: string; text: string }>;
  const definition = (): string => join(store.folder, 'compacting.yaml');
  beforeAll(async () => {
    store = compactingStore(callBallotproof);
    const faults = '--when function=save_values --nemesis crash --nemesis-interval 0.31 --rate 40 --concurrency 2';
    const words = `--environment sim ${faults} --seed 1 --workers 1 --json`.split(' ');
    const { stdout, stderr } = await store.call('hunt', '--system', definition(), ...words);
    const report: HuntedSystem = JSON.parse(stdout);
    const path = report.failures[0]?.test ?? '';
    hunt = { report, stderr, path, text: readFileSync(path, 'utf8') };
  }, 300_000);
  afterAll(() => store[Symbol.dispose]());

  /** Repeats the last step of the hunt, with these trial runs. */
  async function writeAgain(run: TestRunner['run']): Promise<Readonly<{ whyWholeTest: unknown; said: string }>> {
    rmSync(hunt.path, { force: true });
    const said: string[] = [];
    const runner = { stop: new AbortController().signal, say: (line: string) => void said.push(line), run };
    const context = { runner, store: join(store.folder, 'store') };
    const { failures } = await withTestFiles(hunt.report, await loadSystem(definition()), context);
    return { whyWholeTest: failures[0]?.whyWholeTest, said: said.join('\n') };
  }

  test('has round numbers after they were seen to fail', () => {
    expect(hunt.stderr).toContain('the regression test with round numbers, run 1: it fails');
    expect(hunt.text).toMatch(/^# Steps:\n# +1\. Kill .*save_values[^]*nemesis-interval: 0\.3,/m);
  });

  test('records the code that its failing runs have reached', () => {
    expect(hunt.text).toMatch(/^failed: .*\nreached:\n +operations: .*write[^]*function=compact, /m);
  });

  test('is written with a warning if no trial run can be made', async () => {
    const { said } = await writeAgain(() => Promise.reject(new StoreFull('the disk is full')));
    expect(said).toMatch(/could not be tried, so its rate is not known yet: the disk is full/);
    expect(readFileSync(hunt.path, 'utf8')).toContain('nemesis-interval: 0.31');
    expect(readFileSync(hunt.path, 'utf8')).not.toMatch(/^failed:/m);
  });

  test('keeps the whole plan if all trial runs of the explained steps pass', async () => {
    copyFileSync(join(store.folder, 'fixed'), join(store.folder, 'buggy'));
    const never = new AbortController().signal;
    const options = { store: join(store.folder, 'store'), stop: never, abandon: never, observe: () => undefined };
    const { whyWholeTest } = await writeAgain((planned, more) => runAndReport(planned, { ...options, ...more }));
    expect(whyWholeTest).toMatch(/^its steps did not fail as a file\. Try: npx ballotproof export /);
    expect(readFileSync(hunt.path, 'utf8')).toMatch(/^whole: true$/m);
  });
});
