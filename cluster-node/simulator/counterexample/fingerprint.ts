import { asValue, decodeCommand, isRound, type JournalRecord, roundKind, roundOwner } from '#cluster-node';
import { type Counterexample, nodeNames, nodeSetOf, type QuorumSystem, quorumFamily } from '#quorums';

/** A value that must be chosen, with the nodes that vote for it. `contender`: the value that its command writes. */
export type ExpectedChoice = Readonly<{
  contender: string;
  roundKind: 'classic' | 'fast';
  coordinator: string;
  quorum: readonly string[];
}>;

/**
 * Identifies the violation that a scenario was built to show. A run with another violation proves nothing about the quorums.
 */
export type Fingerprint = Readonly<{
  instance: number;
  chosen: readonly ExpectedChoice[];
  /**
   * The coordinator that must stop, and the acceptors in whose reports it finds two possible values. null: none must
   * stop.
   */
  alarm: Readonly<{ coordinator: string; reporters: readonly string[] }> | null;
}>;

/** The evidence of a run: votes on disk, and picks between two possible values. Nodes are given by name. */
export type Evidence = Readonly<{
  votes: readonly Readonly<{ node: string; instance: number; round: number; value: string }>[];
  brokenPicks: readonly Readonly<{ node: string; instance: number; reporters: readonly string[] }>[];
}>;

/** `matches`: the run shows everything in the fingerprint. Each sentence states one finding. */
export type FingerprintMatch = Readonly<{ matches: boolean; sentences: readonly string[] }>;

/** The contenders of a counterexample compete for the first instance. */
export function counterexampleFingerprint({ chosen, alarm }: Pick<Counterexample, 'chosen' | 'alarm'>): Fingerprint {
  return { instance: 1, chosen, alarm };
}

/**
 * Compares the evidence of a run with a fingerprint. Each value needs votes on disk from its quorum, in the round of
 * its coordinator. The coordinator that stops must have seen two values in the expected reports. `system`: the quorums
 * under test.
 */
export function matchFingerprint(fingerprint: Fingerprint, system: QuorumSystem, evidence: Evidence): FingerprintMatch {
  const { instance, chosen, alarm } = fingerprint;
  const found = [
    ...chosen.map((one) => findChoice(one, instance, { system, evidence })),
    ...(alarm === null ? [] : [findBrokenPick(alarm, instance, evidence)]),
  ];
  return {
    matches: found.length > 0 && found.every(({ isThere }) => isThere),
    sentences: found.map(({ sentence }) => `instance ${instance}: ${sentence}`),
  };
}

/** The value that the command of a vote writes. null: it writes none. */
export function contenderOf(value: string): string | null {
  const operation = decodeCommand(asValue(value))?.operation;
  if (operation === undefined || operation.f === 'read') return null;
  if (operation.f === 'txn') return JSON.stringify(operation.micros);
  return String(operation.f === 'cas' ? operation.to : operation.value);
}

/** The votes among the records of one journal. */
export function votesIn(node: string, records: readonly JournalRecord[]): Evidence['votes'] {
  return records.flatMap((record) =>
    record.kind === 'vote' ? [{ node, instance: record.instance, round: record.round, value: record.value }] : [],
  );
}

type Found = Readonly<{ isThere: boolean; sentence: string }>;

function findChoice(
  { contender, roundKind: kind, coordinator, quorum }: ExpectedChoice,
  instance: number,
  { system, evidence }: Readonly<{ system: QuorumSystem; evidence: Evidence }>,
): Found {
  const nodes = nodeNames(system);
  const voters = new Set(
    evidence.votes
      .filter(
        (vote) =>
          vote.instance === instance &&
          contenderOf(vote.value) === contender &&
          isRound(vote.round) &&
          roundKind(vote.round) === kind &&
          nodes[roundOwner(vote.round)] === coordinator,
      )
      .map(({ node }) => node),
  );
  const vote = `${contender} in the ${kind} round of ${coordinator}`;
  const missing = quorum.filter((node) => !voters.has(node));
  if (missing.length > 0) return { isThere: false, sentence: `${missing.join(', ')} did not vote for ${vote}` };
  const family = quorumFamily(system);
  const set = nodeSetOf(quorum, nodes);
  const isQuorum = kind === 'fast' ? family.isFast(set) : family.isClassic(set);
  const outcome = isQuorum ? 'which chose it' : 'but they are not a quorum';
  return { isThere: isQuorum, sentence: `${quorum.join(', ')} voted for ${vote}, ${outcome}` };
}

function findBrokenPick(
  { coordinator, reporters }: NonNullable<Fingerprint['alarm']>,
  instance: number,
  { brokenPicks }: Evidence,
): Found {
  const expected = reporters.toSorted().join(', ');
  const isThere = brokenPicks.some(
    (pick) =>
      pick.node === coordinator && pick.instance === instance && pick.reporters.toSorted().join(', ') === expected,
  );
  return {
    isThere,
    sentence: isThere
      ? `${coordinator} saw two values that may be chosen in the reports of ${expected}`
      : `${coordinator} did not see two values in the reports of ${expected}`,
  };
}
