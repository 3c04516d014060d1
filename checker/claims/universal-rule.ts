/** An acceptor's report for one instance: its highest vote below the round in question, or null when it never voted. */
export type UniversalReport = Readonly<{ round: number; value: string }> | null;

/**
 * A round that may have votes. `holdsQuorum`: whether a set of acceptors contains a quorum that chooses a value in it. Bit i is acceptor i,
 * and bits beyond the last acceptor may be set.
 */
export type RoundBelow = Readonly<{ round: number; holdsQuorum: (acceptors: number) => boolean }>;

/** The values that may have been chosen, or may still be chosen, below a round: `anything`, or a set of values. */
export type PossiblyChosen = 'anything' | ReadonlySet<string>;

/**
 * The universal picking rule, which asks every lower round: a coordinator may send 2a(v) only if the result is empty or contains only
 * v. It is independent of the case analysis that coordinators use, so it can check their picks. Distributed Consensus Revised;
 * protocol.md 2.5.
 * @param reports the report of each acceptor, by index; acceptors that did not report are omitted
 */
export function possiblyChosen(
  roundsBelow: readonly RoundBelow[],
  reports: ReadonlyMap<number, UniversalReport>,
): PossiblyChosen {
  const union = new Set<string>();
  let silent = ~0;
  for (const acceptor of reports.keys()) silent &= ~(1 << acceptor);
  for (const { round, holdsQuorum } of roundsBelow) {
    const voters = new Map<string, number>(); // by value: those whose last vote is in this round or above
    const above = new Set<string>();
    for (const [acceptor, report] of reports) {
      if (report === null || report.round < round) continue;
      voters.set(report.value, (voters.get(report.value) ?? 0) | (1 << acceptor));
      if (report.round > round) above.add(report.value);
    }
    // A vote in a higher round leaves only its own value.
    if (above.size > 1) continue;
    if (above.size === 0 && holdsQuorum(silent)) return 'anything';
    for (const [value, acceptors] of voters)
      if ((above.size === 0 || above.has(value)) && holdsQuorum(silent | acceptors)) union.add(value);
  }
  return union;
}
