/**
 * Crosses each command that can end green with each excuse that it takes, on the tiny store. An old bug alone leaves the command green,
 * unless it is listed and spoils every kill of a hunt.
 * With a new bug beside it, the command is red. The old bug needs a kill, and the new one a pause.
 *
 * Each command runs as the test of a night, so that one execution gives both verdicts. A real night would draw its seeds at random.
 */
import { realpathSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { unwrapped } from '#foundation';
import { nightScreen, runCommand } from '#harness/nightly';
import { summarizeNight } from '#harness/nightly/testing';
import { callBallotproof } from '../testing/call-ballotproof.ts';
import type { Ended } from '../testing/start-ballotproof.ts';
import { type TinyBug, type TinyStore, tinyStore } from '../testing/tiny-store.ts';

/** So the hunts choose between kills and pauses themselves. */
const twoFaults = 'hunt: { without: [partition, stop, restart, starve, stall, crash, link, connection] }';
const hunting = '--environment sim --workers 1 --rate 10 --nemesis-interval 1 --seeds 3';
const steps = 'steps: [{ fault: pause@n1, for: 1s }, { fault: kill@n1, afterHeal: true, for: 1s }]\nrounds: 2';

type Place = 'the definition' | 'the suite' | 'a baseline';
type Night = Readonly<{ verdict: string; report: string }>;

describe('the tiny store', { tags: ['simulator', 'cc'] }, () => {
  let store: TinyStore;
  let fingerprint: string;
  let builds = 0;

  const build = (bugs: readonly TinyBug[], place?: Place): string => {
    const known = place === 'the definition' ? `known: [{ fingerprint: "${fingerprint}", ticket: ABC-12 }]` : '';
    return store.build(`build-${++builds}`, bugs, `${twoFaults}\n${known}`);
  };
  const beside = (definition: string, name: string, text: string): string => {
    writeFileSync(join(dirname(definition), name), text);
    return join(dirname(definition), name);
  };
  /** The verdict of the command, and the report of a night that has only this test. */
  const night = async (command: string, place?: Place): Promise<Night> => {
    const known = place === 'the suite' ? [{ fingerprint, ticket: 'ABC-12', until: null }] : [];
    const outcome = await runCommand({
      command,
      seed: 1,
      store: join(store.folder, `store-${builds}`),
      known: known.map((entry) => entry.fingerprint),
      timeLimitMs: 500_000,
      signal: new AbortController().signal,
    });
    const summary = summarizeNight({
      suite: { tests: [{ command, weight: 1 }], controls: [], known },
      records: [{ ...outcome, kind: 'test', command, seed: 1 }],
      startedAt: '2027-01-01T00:00:00.000Z',
      tookMs: 1,
    });
    return { verdict: outcome.verdict, report: unwrapped(nightScreen(summary, 'store')) };
  };

  beforeAll(async () => {
    store = tinyStore(callBallotproof);
    const words = `--system ${build(['crashesAtStart'])} ${hunting} --seed 1 --no-explain`.split(' ');
    const { stdout } = await store.call('hunt', ...words);
    fingerprint = /^Entry for "known": - \{ fingerprint: "(\w+)" \}$/m.exec(stdout)?.[1] ?? expect.fail(stdout);
  });
  afterAll(() => store[Symbol.dispose]());

  describe.each([
    { name: 'an old bug is not red', bugs: ['crashesAtStart'] },
    { name: 'an old and a new bug is red', bugs: ['crashesAtStart', 'forgetsInPause'] },
  ] as const)('with $name', ({ bugs }) => {
    const expectEnd = ({ verdict, report }: Night, untested: string, alone = 'GREEN'): void => {
      const isAlone = bugs.length === 1;
      expect(report).toMatch(
        isAlone ? new RegExp(`^${alone}: [^]*${untested}`) : /^RED: .*\nNew: .*(Stale read|Lost write)/,
      );
      expect(verdict, report).toBe(isAlone ? (alone === 'GREEN' ? 'valid' : 'unknown') : 'invalid');
    };

    test.each<Place>(['the definition', 'the suite', 'a baseline'])(
      'in a hunt, if %s has the old one',
      async (place) => {
        const baseline = place === 'a baseline' ? ` --baseline ${build(['crashesAtStart'])}` : '';
        const ended = await night(`hunt --system ${build(bugs, place)} ${hunting}${baseline}`, place);
        if (baseline === '') expectEnd(ended, '[Nn]ot tested: kill.* because of ABC-12', 'UNKNOWN');
        else expectEnd(ended, 'Not tested: kill,.* because of a bug of the baseline');
      },
    );

    test.each<Place>(['the definition', 'the suite'])('in a test file, if %s has the old one', async (place) => {
      const file = beside(build(bugs, place), 'steps.yaml', `system: tiny.yaml\n${steps}`);
      expectEnd(await night(`retest ${file} --seeds 1 --workers 1`, place), 'Not tested: .*because of ABC-12');
    });

    test('in a hunt, if "restart: always" covers the old one', async () => {
      // That key excuses an exit, but no crash. So here the first start after a kill ends with a status.
      const start = 'if rm {data}/running; then sleep 0.2; exit 1; fi; exec ./server {port} {data}';
      const role = `roles: { n1: { process: "${start}", clients: true, restart: always } }`;
      const clients = 'register: { read: "GET /{key}", write: "PUT /{key} {value}" }';
      const definition = beside(build(bugs), 'restarted.yaml', [role, clients, twoFaults].join('\n'));
      expectEnd(await night(`hunt --system ${definition} ${hunting} --no-explain`), '');
    });
  });

  test('is neither red nor green in "retest" of a run whose steps always meet the known bug, but red with a new bug', async () => {
    const faults = '--environment sim --rate 50 --nemesis pause,kill --nemesis-interval 1 --time-limit 4 --seed 1';
    await store.call('run', 'register', '--system', build(['forgetsInPause']), ...faults.split(' '));
    const retest = (...bugs: readonly TinyBug[]): Promise<Ended> =>
      store.call('retest', run, '--system', build(bugs, 'the definition'), '--seeds', '2', '--workers', '1');
    const run = realpathSync(join(store.folder, 'store', 'latest'));
    const old = await retest('crashesAtStart');
    expect([old.status, old.stdout]).toEqual([2, expect.stringContaining('ABC-12')]);
    expect((await retest('crashesAtStart', 'dropsWrites')).status).toBe(1);
  });

  test.each(['hunt --workers 1 --seeds 3', 'run register --time-limit 4'])(
    'is unknown in "%s" if the known bug is in the way of a fault that the user has named',
    async (command) => {
      const options = '--environment sim --rate 10 --nemesis-interval 1 --nemesis kill,pause';
      const { report } = await night(`${command} --system ${build(['crashesAtStart'], 'the definition')} ${options}`);
      expect(report).toMatch(/^UNKNOWN: [^]*[Nn]ot tested: kill.*, because of ABC-12/);
    },
  );
});
