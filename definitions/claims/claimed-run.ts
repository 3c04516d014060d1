import { createHash } from 'node:crypto';
import type { ClaimedRun, JournalClaim, JournalClaims, TraceClaim, VoteClaim } from '#checker';
import { fullNodeSet, type QuorumFamily, type QuorumSystem, quorumFamily } from '#quorums';
import type { CheckedClaim } from './claim.ts';
import { ClaimInstances, type ClientUse } from './claim-instances.ts';
import type { StoredClaim } from './collect-claims.ts';
import { misfitOf } from './misfit.ts';
import { Rounds } from './rounds.ts';

/** The claims of a node, in order. `mayLack`: the lines that its output may have lost, apart from those lost at a restart. `isProposer`: it never votes. */
export type NodeClaims = Readonly<{
  node: string;
  claims: readonly StoredClaim[];
  mayLack: 'nothing' | 'end' | 'any';
  isProposer?: boolean;
}>;

/** A node began to lead in `round`, with the promises of `voters`. `instance` absent: in all of them. `basis`: as in the claim, with 0 for none. */
export type Election = Readonly<{
  node: string;
  round: number;
  voters: readonly string[];
  instance?: number;
  basis?: number;
}>;

/**
 * `family`: the sets that are quorums in every setting of the run. `permitted`: those that are quorums in one of them, which a node may
 * count. `ambiguity`: why the order of the rounds is not known; null: it is. `misfit`: two lines whose rounds do not fit together.
 */
export type LoggedRun = ClaimedRun &
  Readonly<{
    family: QuorumFamily;
    permitted: QuorumFamily;
    roundText: Rounds['text'];
    instanceText: ClaimInstances['text'];
    instances: Pick<ClaimInstances, 'kind' | 'reason'>;
    elections: readonly Election[];
    ambiguity: string | null;
    misfit: string | null;
  }>;

/** The part of a run from which its facts are counted. */
export type CountedRun = ClaimedRun & Pick<LoggedRun, 'family' | 'permitted' | 'elections' | 'ambiguity' | 'misfit'>;

const valueLengthMax = 120;

/** The claims of nodes as the checkers take them. `settings`: all quorums that the nodes were given, in the order of the acceptors. */
export function claimedRun(
  nodes: readonly NodeClaims[],
  settings: readonly QuorumSystem[],
  use: ClientUse | null = null,
): LoggedRun {
  const all = nodes.flatMap(({ claims }) => claims.filter((claim) => 'line' in claim));
  const rounds = new Rounds(
    all.flatMap((claim) =>
      [claim.round, 'basis' in claim ? claim.basis : null].filter((one) => one !== undefined && one !== null),
    ),
  );
  const instances = new ClaimInstances(all, use);
  const promises = all.filter((claim) => claim.event === 'promise');
  const hasCommonRounds = promises.some((promise) => instances.numberOf(promise) === undefined);
  const promised = new Set(promises.map(({ round }) => rounds.numberOf(round)));
  const acceptors = nodes.filter(({ isProposer }) => isProposer !== true).map(({ node }) => node);
  // Choices and elections are optional, so a proposer may log nothing.
  const logs = nodes
    .map((node) => logOf(node, { rounds, instances }))
    .filter(({ node, state }) => state !== 'missing' || acceptors.includes(node));
  const elections = logs.flatMap((log) => log.elections);
  const families = settings.map(quorumFamily);
  // A setting with fewer nodes has the first ones.
  const inSettings = (how: 'every' | 'some'): QuorumFamily => ({
    nodes: acceptors.length,
    isPhase1: (set) => families[how]((family) => family.isPhase1(set & fullNodeSet(family.nodes))),
    isClassic: (set) => families[how]((family) => family.isClassic(set & fullNodeSet(family.nodes))),
    isFast: (set) => families[how]((family) => family.isFast(set & fullNodeSet(family.nodes))),
  });
  return {
    nodes: acceptors,
    family: inSettings('every'),
    permitted: inSettings('some'),
    journals: logs.flatMap(({ journals }) => journals),
    traces: logs.map(({ node, state, events }) => ({ node, state, events })),
    // A leader's first election holds for all instances. Without promises, only the claim itself can say that it does not.
    elections: elections.map(({ instance, following, isFurther, ...election }) => {
      const single = instance ?? (promises.length > 0 && !hasCommonRounds ? following : undefined);
      const own = hasCommonRounds && (!isFurther || promised.has(election.round)) ? undefined : single;
      return { ...election, ...(own !== undefined && { instance: own }) };
    }),
    instanceText: instances.text,
    instances,
    areRegisters: instances.kind !== 'log',
    roundText: rounds.text,
    ambiguity: rounds.ambiguity,
    misfit: rounds.ambiguity === null ? misfitOf(nodes, promised, { rounds, instances }) : null,
    isLogged: true,
    mayBeLost: lostVotes(nodes, instances),
  };
}

/**
 * `following`: the instance of the node's next vote or choice in that round. `isFurther`: the node has logged another election since its
 * last promise, so this one may be the recovery of a collision.
 */
type LoggedElection = Omit<Election, 'instance'> & {
  instance: number | undefined;
  following: number | undefined;
  isFurther: boolean;
};

type Numbering = Readonly<{ rounds: Rounds; instances: ClaimInstances }>;

type Log = Pick<JournalClaims, 'node' | 'state'> &
  Readonly<{ journals: readonly JournalClaims[]; events: readonly TraceClaim[]; elections: readonly LoggedElection[] }>;

function logOf({ node, claims, mayLack }: NodeClaims, { rounds, instances }: Numbering): Log {
  const isDamaged = claims.some(({ event }) => event === 'malformed');
  const state = isDamaged ? 'damaged' : claims.some((claim) => 'line' in claim) ? 'complete' : 'missing';
  const [events, elections, implied]: [TraceClaim[], LoggedElection[], VoteClaim[]] = [[], [], []];
  let records: JournalClaim[] = [];
  let restarts: number[] = [];
  const journals: JournalClaims[] = [{ node, state, records, implied, restarts }];
  // A node may log a claim again when a message is repeated, or when it reads its data after a restart.
  const logged = new Set<string>();
  const latest = new Map<number, LoggedElection>();
  let lastOfPhase1: 'none' | 'promise' | 'election' = 'none';
  for (const claim of claims) {
    if (claim.event === 'replacement')
      journals.push({ node, state, records: (records = []), restarts: (restarts = []) });
    if (claim.event === 'restart') restarts.push(records.length);
    if (!('line' in claim)) continue;
    const round = claim.round === undefined ? 0 : rounds.numberOf(claim.round);
    const instance = instances.numberOf(claim);
    const elected = latest.get(round);
    if (elected !== undefined && 'value' in claim) elected.following ??= instance;
    if (claim.event === 'promise') lastOfPhase1 = 'promise';
    if (claim.event === 'election') {
      const { voters, basis } = claim;
      const built = basis !== undefined && { basis: basis === null ? 0 : rounds.numberOf(basis) };
      const election = {
        node,
        round,
        voters,
        instance,
        following: undefined,
        isFurther: lastOfPhase1 === 'election',
        ...built,
      };
      if (lastOfPhase1 === 'promise') lastOfPhase1 = 'election';
      elections.push(election);
      latest.set(round, election);
    } else if (claim.event === 'choice' && claim.voters !== undefined) {
      events.push({ kind: 'decided', ...ballotOf(claim, round, instance), voters: claim.voters });
      // A leader often counts its own vote without a message, and so without a line.
      if (mayLack !== 'nothing' && claim.voters.includes(node))
        implied.push({ kind: 'vote', ...ballotOf(claim, round, instance) });
    } else {
      const record = recordOf(claim, round, instance);
      const key = JSON.stringify({ ...record, record: journals.length });
      if (!logged.has(key)) records.push(record);
      logged.add(key);
    }
  }
  return { node, state, journals, events, elections };
}

function recordOf(
  claim: Exclude<CheckedClaim, { event: 'election' }>,
  round: number,
  instance: number | undefined,
): JournalClaim {
  const record = claim.line;
  if (claim.event === 'vote') return { record, kind: 'vote', ...ballotOf(claim, round, instance) };
  if (claim.event === 'choice')
    return { record, kind: 'chosen', instance: instance ?? 0, value: shortened(claim.value) };
  return instance === undefined
    ? { record, kind: 'promise', round }
    : { record, kind: 'promise-instance', instance, round };
}

function ballotOf(
  { kind = 'classic', value }: Extract<CheckedClaim, { value: string }>,
  round: number,
  instance = 0,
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
function lostVotes(nodes: readonly NodeClaims[], instances: ClaimInstances): NonNullable<ClaimedRun['mayBeLost']> {
  const instancesOf = (claims: NodeClaims['claims'], event: 'vote' | 'choice'): readonly number[] =>
    claims.flatMap((claim) => (claim.event === event ? (instances.numberOf(claim) ?? []) : []));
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
