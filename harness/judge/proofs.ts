/**
 * A check or a fault proves something only if it was seen at work. Each has a name, its *subject*. A run lists the subjects that it has
 * proved, and has a finding for each that it owes. Hunts and retests compare those names.
 */

import { assertionFails, assertionGoals, type SeenAssertion, strongestVerdict, type VerdictKind } from '#checker';
import type { AuditFinding, Demand } from '#interfaces';
import type { RunFacts } from './run-facts.ts';

/** What a row of the verdict table has found. Its fields replace those of the row. */
export type Shortfall = Omit<AuditFinding, 'row' | 'verdict'>;

/** The code of a check that has objected or failed, but in a way that proves no violation. */
export const checkComplains = 'complains';

/** A shrunk plan is too short to meet these, but it can still show that a failure is gone. */
const ofLongRuns: readonly Demand[] = [
  'effects',
  'each-kind',
  'traffic',
  'busy-links',
  'progress',
  'kept-state',
  'rich-history',
  'declarations',
];

/** The one rule: the strongest finding decides, and a run without any is `valid`. */
export function combinedVerdict(found: readonly Pick<AuditFinding, 'verdict'>[]): VerdictKind {
  return strongestVerdict(['valid', ...found.map(({ verdict }) => verdict)]);
}

/** The verdict on one of many runs. The subjects that it owes are left to their sum. */
export function verdictAmongMany(found: readonly AuditFinding[]): VerdictKind {
  return combinedVerdict(found.filter(({ subject }) => subject === undefined));
}

/** The verdict on a run that only has to show whether a known failure is still there. */
export function verdictOfShortRun(found: readonly AuditFinding[]): VerdictKind {
  return combinedVerdict(found.filter((one) => !isOfLongRuns(one)));
}

/** Whether the finding is about a demand that a short plan cannot meet. */
export function isOfLongRuns({ demand }: Pick<AuditFinding, 'demand'>): boolean {
  return demand !== undefined && ofLongRuns.includes(demand);
}

export function checkSubject(checker: string): string {
  return `check:${checker}`;
}

/** `name`: as in `--nemesis`, without variant and target. */
export function faultSubject(name: string): string {
  return `fault:${name}`;
}

export function roleSubject(role: string): string {
  return `role:${role}`;
}

/** Such as `the check "terms"`. */
export function subjectText(subject: string): string {
  const at = subject.indexOf(':');
  return `the ${subject.slice(0, at).replace(/^reach$/, 'role')} "${subject.slice(at + 1)}"`;
}

/** The checks that have decided, the test commands that ran, the faults that took effect, the roles that worked, and the assertions that had to be reached and were. */
export function provedSubjects(
  {
    verdicts,
    windows,
    keptState = [],
    properties = [],
    roles = [],
    testedRoles = [],
  }: Pick<RunFacts, 'verdicts' | 'windows' | 'keptState' | 'properties' | 'roles' | 'testedRoles'>,
  assertions: readonly SeenAssertion[] = [],
): readonly string[] {
  const subjects = [
    // A failed assertion is a checker of its own, which is gone when it holds.
    ...verdicts.flatMap(({ checker, verdict }) =>
      verdict.kind === 'unknown' || verdict.code === assertionFails ? [] : checkSubject(checker),
    ),
    ...properties.flatMap(({ kind, name, result }) =>
      kind === 'command' && result !== 'never reached' ? `command:${name}` : [],
    ),
    ...keptState.flatMap(({ workload, unread, carried }) =>
      unread.length > 0 || carried.every(({ keys }) => keys === 0) ? [] : checkSubject(`earlier state of ${workload}`),
    ),
    ...windows.flatMap(({ outcome, names }) => (outcome === 'effective' ? names.map(faultSubject) : [])),
    ...roles.flatMap(({ role, work }) =>
      work === 'seen' && !testedRoles.some((one) => one.role === role && one.isRequired) ? roleSubject(role) : [],
    ),
    ...assertionGoals(assertions.filter(({ kind }) => kind === 'always')).met.map((message) => `assertion:${message}`),
  ];
  return [...new Set(subjects)];
}
