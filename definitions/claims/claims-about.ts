import { type ClaimedRun, claimsWhere, type JournalClaim, type JournalClaims, type TraceClaim } from '#checker';

/** A part of the claims of a run that is small enough for arrays. */
export type SomeClaims = Readonly<{
  journals: readonly (Pick<JournalClaims, 'node' | 'implied'> & Readonly<{ records: readonly JournalClaim[] }>)[];
  traces: readonly Readonly<{ node: string; events: readonly TraceClaim[] }>[];
}>;

/** The claims about `instances`, and those that hold for all instances, in their order. Pure. */
export function claimsAbout({ journals, traces }: ClaimedRun, instances: ReadonlySet<number>): SomeClaims {
  const isKept = (claim: JournalClaim | TraceClaim): boolean => !('instance' in claim) || instances.has(claim.instance);
  return {
    journals: journals.map((journal) => ({ ...journal, records: claimsWhere(journal.records, isKept) })),
    traces: traces.map(({ node, events }) => ({ node, events: claimsWhere(events, isKept) })),
  };
}
