import { createHash } from 'node:crypto';
import type { ClaimedRun, JournalClaim, JournalClaims, TraceClaim, VoteClaim } from '#checker';
import { type QuorumFamily, type QuorumSystem, quorumFamily } from '#quorums';
import type { CheckedClaim } from './claim.ts';
import type { StoredClaim } from './collect-claims.ts';
import { Rounds } from './rounds.ts';

/** The claims of a node, in order. `mayLack`: the lines that its output may have lost, apart from those lost at a restart. */
export type NodeClaims = Readonly<{ node: string; claims: readonly StoredClaim[]; mayLack: 'nothing' | 'end' | 'any' }>;

/** A node began to lead in `round`, with the promises of `voters`. */
export type Election = Readonly<{ node: string; round: number; voters: readonly string[] }>;

/**
 * `family`: the sets that are quorums in every setting of the run. `permitted`: those that are quorums in one of them, which a node may
 * count. `ambiguity`: why the order of the rounds is not known; null: it is.
 */
export type LoggedRun = ClaimedRun &
  Readonly<{
    family: QuorumFamily;
    permitted: QuorumFamily;
    roundText: Rounds['text'];
    elections: readonly Election[];
    ambiguity: string | null;
  }>;

const valueLengthMax = 120;

/** The claims of nodes as the checkers take them. `settings`: all quorums that the nodes were given, in the order of `nodes`. */
export function claimedRun(nodes: readonly NodeClaims[], settings: readonly QuorumSystem[]): LoggedRun {
  const rounds = new Rounds(
    nodes.flatMap(({ claims }) => claims.flatMap((claim) => ('round' in claim ? [claim.round] : []))),
  );
  const logs = nodes.map((node) => logOf(node, rounds));
  const families = settings.map(quorumFamily);
  const inSettings = (how: 'every' | 'some'): QuorumFamily => ({
    nodes: nodes.length,
    isPhase1: (set) => families[how]((family) => family.isPhase1(set)),
    isClassic: (set) => families[how]((family) => family.isClassic(set)),
    isFast: (set) => families[how]((family) => family.isFast(set)),
  });
  return {
    nodes: nodes.map(({ node }) => node),
    family: inSettings('every'),
    permitted: inSettings('some'),
    journals: logs.flatMap(({ journals }) => journals),
    traces: logs.map(({ node, state, events }) => ({ node, state, events })),
    elections: logs.flatMap(({ elections }) => elections),
    roundText: rounds.text,
    ambiguity: rounds.ambiguity,
    isLogged: true,
    mayBeLost: lostVotes(nodes),
  };
}

type Log = Pick<JournalClaims, 'node' | 'state'> &
  Readonly<{ journals: readonly JournalClaims[]; events: readonly TraceClaim[]; elections: readonly Election[] }>;

function logOf({ node, claims, mayLack }: NodeClaims, rounds: Rounds): Log {
  const isDamaged = claims.some(({ event }) => event === 'malformed');
  const state = isDamaged ? 'damaged' : claims.some((claim) => 'line' in claim) ? 'complete' : 'missing';
  const [events, elections, implied]: [TraceClaim[], Election[], VoteClaim[]] = [[], [], []];
  let records: JournalClaim[] = [];
  const journals: JournalClaims[] = [{ node, state, records, implied }];
  // A node may log a claim again when a message is repeated, or when it reads its data after a restart.
  const logged = new Set<string>();
  for (const claim of claims) {
    if (claim.event === 'replacement') journals.push({ node, state, records: (records = []) });
    if (!('line' in claim)) continue;
    const round = claim.round === undefined ? 0 : rounds.numberOf(claim.round);
    if (claim.event === 'election') {
      elections.push({ node, round, voters: claim.voters });
    } else if (claim.event === 'choice' && claim.voters !== undefined) {
      events.push({ kind: 'decided', ...ballotOf(claim, round), voters: claim.voters });
      // A leader often counts its own vote without a message, and so without a line.
      if (mayLack !== 'nothing' && claim.voters.includes(node))
        implied.push({ kind: 'vote', ...ballotOf(claim, round) });
    } else {
      const record = recordOf(claim, round);
      const key = JSON.stringify({ ...record, record: journals.length });
      if (!logged.has(key)) records.push(record);
      logged.add(key);
    }
  }
  return { node, state, journals, events, elections };
}

function recordOf(claim: Exclude<CheckedClaim, { event: 'election' }>, round: number): JournalClaim {
  const record = claim.line;
  if (claim.event === 'vote') return { record, kind: 'vote', ...ballotOf(claim, round) };
  if (claim.event === 'choice')
    return { record, kind: 'chosen', instance: claim.instance, value: shortened(claim.value) };
  const { instance } = claim;
  return instance === undefined
    ? { record, kind: 'promise', round }
    : { record, kind: 'promise-instance', instance, round };
}

function ballotOf(
  { instance, kind = 'classic', value }: Extract<CheckedClaim, { value: string }>,
  round: number,
): Omit<VoteClaim, 'kind'> {
  return { instance, round, roundKind: kind, value: shortened(value) };
}

/** Messages show a value on one line. A hash keeps long values apart. */
function shortened(value: string): string {
  if (value !== '' && value.length <= valueLengthMax && !value.includes('\n')) return value;
  const hash = createHash('sha256').update(value).digest('hex').slice(0, 16);
  return value === '' ? '""' : `${value.slice(0, valueLengthMax - 20).replaceAll('\n', ' ')}… #${hash}`;
}

/** A vote that is missing before this many later votes of a node was not in a buffer when the node ended. */
const laterVotesMin = 50;

/**
 * Finds the nodes whose vote in an instance may be missing from their output, although they cast it. A node that was restarted may have
 * lost any line. Any other node may have lost its last lines; the order of a learner's choices shows which votes are among the last.
 */
function lostVotes(nodes: readonly NodeClaims[]): NonNullable<ClaimedRun['mayBeLost']> {
  const voters = nodes.map(({ node, claims, mayLack }) => ({
    node,
    mayLack: claims.some(({ event }) => event === 'restart' || event === 'replacement') ? 'any' : mayLack,
    voted: new Set(instancesOf(claims, 'vote')),
  }));
  const learners = new Map(
    nodes.map(({ node, claims }) => {
      const chosen = instancesOf(claims, 'choice');
      const places = new Map(chosen.map((instance, place) => [instance, place]));
      const endsFrom = voters.map(({ mayLack, voted }) => {
        if (mayLack !== 'end') return mayLack === 'any' ? 0 : Number.POSITIVE_INFINITY;
        const withVote = [...places].flatMap(([instance, place]) => (voted.has(instance) ? place : []));
        return withVote.toSorted((one, other) => one - other).at(-laterVotesMin) ?? 0;
      });
      return [node, { places, endsFrom }];
    }),
  );
  return (learner, instance) => {
    const { places, endsFrom = [] } = learners.get(learner) ?? {};
    const place = places?.get(instance) ?? 0;
    return voters.filter((_, voter) => place >= (endsFrom[voter] ?? 0)).map(({ node }) => node);
  };
}

function instancesOf(claims: NodeClaims['claims'], event: 'vote' | 'choice'): readonly number[] {
  return claims.flatMap((claim) => (claim.event === event ? claim.instance : []));
}
