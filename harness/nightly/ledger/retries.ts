/** How a night tries the open bugs again. Pure. */
import { commandWords, orElse, shellQuoted } from '#foundation';
import type { NightRecord } from '../night.ts';
import type { Suite } from '../suite.ts';
import { type Bug, isOpen, reportedFingerprint } from './bug.ts';
import { runsOfTest } from './ruled-out.ts';
import { entryOf } from './same-bug.ts';

/** `fingerprint`: that of the bug. `seed` null: a new one. Without `isDue`, it runs only while the night has much time left. */
export type Retry = Pick<NightRecord, 'command' | 'retests'> &
  Readonly<{ bug: string; fingerprint: string; seed: number | null; isKnown: boolean; isDue: boolean }>;

/** A test file may take this share of the night. */
const testShare = 1 / 3;

/**
 * The test file of each bug, or else the command and the seed of its latest sighting. Known bugs come last, because they must not use up the time
 * of those that make a night red. `testPath` null: no test file can run here.
 */
export function retriesOf(
  bugs: readonly Bug[],
  suite: Pick<Suite, 'known' | 'tests' | 'timeLimitMs'>,
  testPath: ((bug: Bug) => string) | null,
): readonly Retry[] {
  const seconds = Math.ceil((suite.timeLimitMs * testShare) / 1000);
  const ofBug = (bug: Bug): readonly Retry[] => {
    const { id, test, sighting, isRetried } = bug;
    const isKnown = entryOf(bug, suite.known) !== undefined || sighting.entry !== undefined;
    const common = { bug: id, fingerprint: reportedFingerprint(bug), isKnown };
    // A stored command that cannot be split would end the whole night.
    const isRepeatable = sighting.retests === undefined && orElse(() => commandWords(sighting.command), null) !== null;
    const repeated = isRepeatable ? [{ ...common, command: sighting.command, seed: sighting.seed }] : [];
    if (test === null || testPath === null) return repeated.map((one) => ({ ...one, isDue: !isRetried }));
    const command = `retest ${shellQuoted(testPath(bug))} --seeds ${runsOfTest(test)} --time-limit ${seconds}`;
    // Only the command of the sighting tells whether its build has changed.
    const isInSuite = suite.tests.some((one) => one.command === sighting.command);
    return [
      { ...common, command, seed: null, retests: test.hash, isDue: true },
      ...(test.isDoubtful === true || !isInSuite ? repeated.map((one) => ({ ...one, isDue: true })) : []),
    ];
  };
  const rank = ({ isKnown, isDue }: Retry): number => 2 * Number(!isDue) + Number(isKnown);
  return bugs
    .filter(isOpen)
    .toSorted((one, other) => other.last.at.localeCompare(one.last.at))
    .flatMap(ofBug)
    .toSorted((one, other) => rank(one) - rank(other));
}
