import { writeFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { interruptAt, startBallotproof } from '../testing/start-ballotproof.ts';
import { type TinyStore, tinyStore } from '../testing/tiny-store.ts';

/** A correct store that keeps its files in `folder`, and starts after a role without clients. */
function built(store: TinyStore, name: string, folder: string): string {
  const definition = store.build(name, []);
  writeFileSync(
    definition,
    `roles:
  spare: { process: "exec ./server {port} {data}", faults: [] }
  api: { process: "mkdir -p ${folder}; exec ./server {port} ${folder}", clients: true, after: [spare] }
register: { read: "GET /{key}", write: "PUT /{key} {value}" }
`,
  );
  return definition;
}

describe('a hunt with a baseline', { tags: ['simulator', 'cc'], timeout: 600_000 }, () => {
  test("finds a build that ignores the baseline's data, and that run replays", async () => {
    using store = tinyStore();
    const builds = ['--system', built(store, 'new', '{data}/v2'), '--baseline', built(store, 'old', '{data}/v1')];
    const options = '--environment sim --seed 1 --seeds 1 --workers 1 --no-explain --json'.split(' ');
    const started = startBallotproof('hunt', ...builds, ...options, '--store', `${store.folder}/store`);
    // The comparison would take ten more runs. A failure that has been announced has to outlast an interrupt.
    interruptAt(started, /has failed/);
    const { stdout, stderr } = await started.ended;
    const report = JSON.parse(stdout);
    expect(report, stderr).toMatchObject({ runs: { invalid: 1 }, baselineData: { state: 'lost' } });
    expect(report.failures[0].sentence).toMatch(/^On the baseline's data: /);
    expect((await store.call('replay', report.failures[0].directory)).stdout).toMatch(/^INVALID: the same run/);
  });
});
