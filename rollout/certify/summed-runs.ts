/** What the runs of a certification have put at stake together. Only their records count, and not the tests that were planned. */

import {
  type Evidence,
  evidenceOfPromises,
  faultSubject,
  heldThreads,
  noEvidence,
  ruleOf,
  together,
  type WantedProof,
} from '#harness/judge';
import { faultObstacle } from '#harness/plan';
import type { RunResults } from '#harness/report';

/** The part of a run's results that a certificate adds up. */
export type RunAccount = Pick<RunResults, 'verdict' | 'account' | 'proved'> &
  Pick<RunResults['facts'], 'promises'> &
  Pick<RunResults['plan'], 'offer'>;

/** `promised`: the promises of the definition, and the faults that it lists. `others`: all else that the runs could have had. */
export type SummedRuns = Readonly<Record<'promised' | 'others', readonly WantedProof[]> & { evidence: Evidence }>;

/** The faults of a test are our choice. So if one of several has missed, the run counts for the others, and the account names that one. Pure. */
export function runAccountOf({ verdict, findings, account, proved, facts, plan: { offer } }: RunResults): RunAccount {
  const hasOnlyMissed =
    verdict === 'unknown' &&
    account.tested.some(isFault) &&
    findings.every((one) => one.verdict === 'valid' || (ruleOf(one).id === 'unmetDemand' && isFault(one)));
  return {
    verdict: hasOnlyMissed ? 'valid' : verdict,
    account,
    proved,
    promises: facts.promises,
    ...(offer !== undefined && { offer }),
  };
}

/**
 * `runs` begins with those in the environment of the certificate, whose obstacles it names. The reasons of a run advise options of `run`,
 * so `advice` takes their place. Pure.
 */
export function summedRuns(runs: readonly RunAccount[], ofHunts: readonly Evidence[], advice: string): SummedRuns {
  const passed = runs.filter(({ verdict }) => verdict === 'valid');
  const ofPromises = together(
    runs.toReversed().map(({ promises, verdict }) => {
      return evidenceOfPromises(promises, verdict === 'valid', `no passing test put that at stake; ${advice}`);
    }),
  );
  const { can = [], faults: listed = [], refused } = runs[0]?.offer ?? {};
  const named = runs.flatMap(({ account, proved }) => [...proved, ...account.missing.map(({ subject }) => subject)]);
  // The change has a proof of its own.
  const kinds = [...new Set(named.flatMap((subject) => faultKindOf(subject) ?? []))].filter(
    (name) => name !== 'quorum-change' && !listed.includes(name),
  );
  const untried = `no passing test had that; ${advice}`;
  const fault = (name: string, why: string): WantedProof => ({
    subject: faultSubject(name),
    isRequired: false,
    why: faultObstacle(name, can, { isOffered: true, refused }) ?? why,
  });
  const missed = passed.flatMap(({ account }) => account.missing.filter((one) => one.isRequired && isFault(one)));
  const missedByAll = (passed[0]?.account.missing ?? []).filter(
    ({ subject }) =>
      !isFault({ subject }) &&
      !ofPromises.wanted.some((one) => one.subject === subject) &&
      passed.every(({ account }) => account.missing.some((one) => one.subject === subject)),
  );
  const shown = [
    ...passed.map(({ proved, account }) =>
      Object.fromEntries(
        [...proved, ...account.tested.filter(isFault).map(({ subject }) => subject)].map((subject) => [subject, 1]),
      ),
    ),
    // All else that a hunt shows has gone into its own verdict.
    ...ofHunts.map(({ shown: own, stakes = {} }) =>
      Object.fromEntries(
        Object.entries(own).filter(([subject]) => subject in stakes || subject === heldThreads || isFault({ subject })),
      ),
    ),
  ];
  return {
    promised: [
      ...ofPromises.wanted,
      ...listed.map((name) => fault(name, `the definition names that, but no passing test had it; ${advice}`)),
    ],
    others: [
      ...kinds.map((name) => fault(name, untried)),
      ...missed.map(({ subject }) => ({ subject, isRequired: false, why: 'a test had that, but it took no effect' })),
      ...missedByAll.map(({ subject, why }) => ({
        subject,
        isRequired: false,
        why: subject === heldThreads ? untried : why,
      })),
    ],
    evidence: together([
      { ...ofPromises, wanted: [] },
      ...shown.map((one) => ({ ...noEvidence, shown: one })),
      ...ofHunts.map(({ stakes = {} }) => ({ ...noEvidence, stakes })),
    ]),
  };
}

/** Null: the subject is no fault, or only a variant or a target of one. */
export function faultKindOf(subject: string): string | null {
  return /^fault:(?!any$)([^:@]+)$/.exec(subject)?.[1] ?? null;
}

function isFault({ subject = '' }: Readonly<{ subject?: string | undefined }>): boolean {
  return subject.startsWith(faultSubject(''));
}
