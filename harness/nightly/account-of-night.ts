/** The account of a night is the sum of those of its tests. One test may show what another has left out, but only for the same system. Pure. */

import { type Account, accountOf, isPromise, limit, type MissingProof, partSubject, together } from '#harness/judge';
import { testedSystems } from './tested-systems.ts';
import type { TestOfNight } from './tests-of-night.ts';

/** A reason names up to so many systems. */
const systemsMax = 3;

/** A promise is only among the tested ones if each system that makes it has kept it. */
export function accountOfNight(tests: readonly TestOfNight[]): Account {
  const bySystem = Map.groupBy(
    tests.filter(({ records }) => records.length > 0),
    ({ records, command }) => [...testedSystems(records).keys()].join(' and ') || command,
  );
  const gaps = [...bySystem].flatMap(([system, own]) => missingIn(own).map((proof) => ({ system, proof })));
  const alike = Map.groupBy(gaps, ({ proof }) => proof.subject);
  const missing = gaps.map(({ proof }) => {
    const systems = [...new Set(alike.get(proof.subject)?.map(({ system }) => system))];
    if (systems.length === bySystem.size || proof.why === '') return proof;
    const place = systems.length > systemsMax ? `${systems.length} systems` : systems.join(', ');
    return { ...proof, why: `in ${place}: ${proof.why}` };
  });
  const { tested } = accountOf({ wanted: [], evidence: together(tests.map(({ evidence }) => evidence)) });
  // Two tests may lack a subject for different reasons, and a known bug matters most.
  const first = Map.groupBy(
    missing.toSorted((one, other) => Number(other.excuses.length > 0) - Number(one.excuses.length > 0)),
    ({ subject }) => subject,
  );
  return {
    tested: tested.filter(({ subject }) => isPromise(subject) && !alike.has(subject)),
    missing: [...first.values()].flatMap((same) => same.slice(0, 1)),
  };
}

/** `tests`: all of one system. */
function missingIn(tests: readonly TestOfNight[]): readonly MissingProof[] {
  // The parts of a test file, such as its steps, mean something else in each file.
  const shown = tests.flatMap(({ command, evidence }) =>
    Object.keys(evidence.shown).filter((subject) => !(isRetest(command) && subject.startsWith(partSubject('')))),
  );
  const others = tests.every(({ command }) => isRetest(command))
    ? [limit('all faults but those of the regression tests', 'add a hunt to the suite')]
    : [];
  return [
    ...tests.flatMap(({ missing }) =>
      missing.filter(({ subject, excuses }) => excuses.length > 0 || !shown.includes(subject)),
    ),
    ...accountOf({ wanted: others }).missing,
  ];
}

function isRetest(command: string): boolean {
  return command.startsWith('retest');
}
