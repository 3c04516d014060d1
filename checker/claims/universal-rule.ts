/** An acceptor's report for one instance: its highest vote below the round in question, or null when it never voted. */
export type UniversalReport = Readonly<{ round: number; value: string }> | null;

/** A round that may have votes, with the quorums that choose a value in it, as sets of acceptor indices. */
export type RoundBelow = Readonly<{ round: number; quorums: readonly (readonly number[])[] }>;

/** The values that may have been chosen, or may still be chosen, below a round: `anything`, or a set of values. */
export type PossiblyChosen = 'anything' | ReadonlySet<string>;

/**
 * The universal picking rule, by enumeration of every quorum of every lower round: a coordinator may send 2a(v) only if the
 * result is empty or contains only v. It is independent of the case analysis that coordinators use, so it can check their
 * picks. Distributed Consensus Revised; protocol.md 2.5.
 * @param roundsBelow must list every minimal quorum; additional quorums do not affect the result
 * @param reports the report of each acceptor, by index; acceptors that did not report are omitted
 */
export function possiblyChosen(
  roundsBelow: readonly RoundBelow[],
  reports: ReadonlyMap<number, UniversalReport>,
): PossiblyChosen {
  const union = new Set<string>();
  for (const { round, quorums } of roundsBelow) {
    for (const quorum of quorums) {
      const possible = possibleInQuorum(quorum, round, reports);
      if (possible.kind === 'anything') return 'anything';
      if (possible.kind === 'value') union.add(possible.value);
    }
  }
  return union;
}

type Possible = Readonly<{ kind: 'nothing' } | { kind: 'anything' } | { kind: 'value'; value: string }>;

/** The values that `quorum` may have chosen in `round`. */
function possibleInQuorum(
  quorum: readonly number[],
  round: number,
  reports: ReadonlyMap<number, UniversalReport>,
): Possible {
  let only: string | undefined;
  for (const acceptor of quorum) {
    const report = reports.get(acceptor);
    if (report === undefined) continue;
    if (report === null || report.round < round) return { kind: 'nothing' };
    if (report.round > round) continue;
    if (only !== undefined && only !== report.value) return { kind: 'nothing' };
    only = report.value;
  }
  for (const report of reports.values()) {
    if (report === null || report.round <= round) continue;
    if (only !== undefined && only !== report.value) return { kind: 'nothing' };
    only = report.value;
  }
  return only === undefined ? { kind: 'anything' } : { kind: 'value', value: only };
}
