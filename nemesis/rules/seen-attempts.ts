import type { NamedQuorums } from '../quorum/named-quorums.ts';
import type { PlayedScene, PlayedStep as Step, Turn, PlayedWave as Wave } from '../scenes/scene.ts';
import { common, except, type Nodes } from './node-lists.ts';
import { answeredIn, roundTrips } from './seen-votes.ts';

/** What was seen of a request in one turn, and of the election before it. Each list of nodes begins with those of the proposer. */
export type Attempt = Readonly<{
  node: string;
  /** The node, and the leader through which its request went. */
  senders: Nodes;
  request: 'read' | 'write' | 'cas';
  outcome: Step['outcome'];
  /** The open attempt with which it goes on. Null: it is a new request. */
  resumes: Attempt | null;
  /** Whether the node has led in this scene, and has not been restarted or paused since. */
  hasLed: boolean;
  /** The phase-1 quorum that it got, in the order of the answers. Empty: none was seen. */
  promisers: Nodes;
  /** Those of them whose answers to an earlier election of the node were still held. */
  latePromisers: Nodes;
  /** The first candidate of the election, which may have lost, and the phase-1 quorum that it reached. Empty: none was seen. */
  canvassed: Nodes;
  /** The same for a candidate that stood after that election, and did not win. */
  canvassedByRival: Nodes;
  /** The nodes that were asked for a vote; after a success, those that it has waited for. Empty: none was seen. */
  voters: Nodes;
  /** Whether its round was seen to be a fast one. */
  isFast: boolean;
  /** All nodes that may have heard from it, and all from which it may have heard. */
  told: Nodes;
  asked: Nodes;
  /** The nodes that may know its value: those that its turn has reached, unless they were only asked for a promise. */
  knowing: Nodes;
  /** The nodes that have restarted since the attempt before it, and those of them that lost their power. */
  restarted: Nodes;
  powerless: Nodes;
  waves: readonly Wave[];
  /** The nodes that then answered a read, which may be this attempt. */
  readers: Nodes;
}>;

/**
 * The attempts of a scene that a successful read has followed. No message is read, so the phases are told from the round trips: the last
 * one of a request brings its votes, and the one before it the promises. What is in doubt stays empty. With `mayPreVote` true or
 * false, a candidate has canvassed nodes only if their votes were at stake. Pure.
 */
export function seenAttempts(played: PlayedScene, quorums: NamedQuorums, mayPreVote?: boolean): readonly Attempt[] {
  if (played.key === null) return [];
  const { leader, steps } = played.scene;
  const attempts: Attempt[] = [];
  let leaders: Nodes = leader === undefined ? [] : [leader];
  let since = nothingSince;
  let hasWinnerTalked = false;
  const heldPromises = new Map<string, Nodes>();
  for (const [place, seen] of played.steps.entries()) {
    const step = steps[place];
    // Free messages tell everybody everything.
    if (step === undefined || step.kind === 'elect' || (step.kind === 'free' && attempts.length > 0)) break;
    if (step.kind === 'free') since = nothingSince;
    if (step.kind === 'alone') leaders = [];
    if ((step.kind === 'kill' || step.kind === 'power') && seen.outcome === 'ok') {
      const powerless = union(since.powerless, step.kind === 'power' ? step.nodes : []);
      since = { ...since, restarted: union(since.restarted, step.nodes), powerless };
      leaders = leaders.filter((node) => !step.nodes.includes(node));
    }
    if (step.kind !== 'turn') continue;
    const { node } = step;
    const { outcome, waves = [] } = seen;
    const { told, asked } = contacts(step, seen);
    since = { ...since, told: union(since.told, told), asked: union(since.asked, asked) };
    if (step.request === 'lead') {
      const latePromisers = common(asked, heldPromises.get(node) ?? []);
      heldPromises.set(node, outcome === 'ok' ? [] : except(told, asked));
      const reached = canvassedIn(step, seen, quorums);
      const canvassed = mayPreVote === undefined ? reached : askedForVotes(reached, waves, quorums, mayPreVote);
      // After a free talk, the voters may have an entry of the winner, and refuse a rival for that alone.
      const canvassedByRival = hasWinnerTalked ? [] : canvassed;
      since = { ...since, ...(outcome === 'ok' ? { canvassed, canvassedByRival: [] } : { canvassedByRival }) };
      if (outcome !== 'ok') continue;
      hasWinnerTalked = seen.hasTalked === true;
      leaders = [...leaders, node];
      since = { ...since, latePromisers, promisers: isMinimal(quorums, 'leader-change', asked) ? asked : [] };
      continue;
    }
    const own = attempts.findLast((one) => one.node === node);
    const resumes = step.request === 'resume' && own?.outcome === 'open' ? own : null;
    const request = step.request === 'resume' ? resumes?.request : step.request;
    if (own !== undefined && step.request === 'resume' && resumes === null)
      attempts[attempts.indexOf(own)] = { ...own, knowing: union(own.knowing, told) };
    if (request === undefined) continue; // its contacts count for the next attempt too
    const phases =
      resumes !== null
        ? noPhases
        : leader === undefined
          ? phasesOfProposer(step, seen, { quorums, isFirst: attempts.length === 0, trips: tripsOfSuccesses(played) })
          : {
              ...phasesUnderLeader(step, seen, { quorums, leader: leaders.at(-1) }),
              promisers: leaders.at(-1) === node ? since.promisers : [],
            };
    const [senders, hasLed, readers] = [sendersOf(step), leaders.includes(node), readersFrom(played, place)];
    const hasPromises = leader === undefined && phases.promisers.length > 0;
    const knowing = hasPromises ? toldAfterPromises(step, seen, quorums) : told;
    attempts.push({ ...since, ...phases, knowing, node, senders, request, outcome, resumes, hasLed, waves, readers });
    since = nothingSince;
  }
  return attempts.filter(({ readers }) => readers.length > 0);
}

type Phases = Pick<Attempt, 'promisers' | 'voters' | 'isFast'>;

const noPhases: Phases = { promisers: [], voters: [], isFast: false };
const nothingSince: Pick<
  Attempt,
  'promisers' | 'latePromisers' | 'canvassed' | 'canvassedByRival' | 'told' | 'asked' | 'restarted' | 'powerless'
> = {
  promisers: [],
  latePromisers: [],
  canvassed: [],
  canvassedByRival: [],
  told: [],
  asked: [],
  restarted: [],
  powerless: [],
};

/** `trips`: the round trips that the successful requests of the scene made before their last one. */
function phasesOfProposer(
  turn: Turn,
  seen: Step,
  { quorums, isFirst, trips }: Readonly<{ quorums: NamedQuorums; isFirst: boolean; trips: readonly number[] }>,
): Phases {
  const { outcome, waves = [] } = seen;
  const own = [turn.node];
  const [before, last] = [waves.at(-2), waves.at(-1)];
  const quorumOf = (path: 'leader-change' | 'classic' | 'fast', wave: Wave | undefined): Nodes => {
    const members =
      quorums.hold(path, own) || wave?.goesOn !== true || wave.lateFrom !== undefined ? own : union(own, wave.heard);
    return quorums.hold(path, members) ? members : [];
  };
  if (seen.hasTalked === true) {
    const { asked } = contacts(turn, seen);
    return { ...noPhases, voters: outcome === 'ok' && isMinimal(quorums, 'classic', asked) ? asked : [] };
  }
  if (last === undefined || outcome === 'failed') return noPhases;
  if (quorums.hold('classic', own))
    return outcome === 'ok' ? { promisers: quorumOf('leader-change', last), voters: own, isFast: false } : noPhases;
  const promisers = quorumOf('leader-change', last.trip > 0 ? before : undefined);
  const isDirect = quorums.has('fast') && waves.length === 1 && turn.request !== 'read';
  if (outcome === 'ok')
    return { promisers, voters: quorumOf('classic', last), isFast: isDirect && quorumOf('fast', last).length > 0 };
  // A later proposer that stops may have been refused, and be asking for promises again.
  if (!isFirst || !trips.includes(last.trip) || (promisers.length === 0 && !isDirect)) return noPhases;
  return { promisers, voters: union(own, last.reached), isFast: isDirect };
}

/** `leader`: the node that was elected last. */
function phasesUnderLeader(
  turn: Turn,
  seen: Step,
  { quorums, leader }: Readonly<{ quorums: NamedQuorums; leader: string | undefined }>,
): Phases {
  const { outcome, waves = [] } = seen;
  const { told, asked } = contacts(turn, seen);
  const [first] = waves;
  if (outcome === 'ok') {
    // It has waited for a fast quorum, although it had a classic one, and for nothing after it. A heartbeat may have split the wave.
    const isFast =
      waves.slice(0, -1).every(({ heard }) => !heard.includes(asked.at(-1) ?? '')) &&
      seen.hasTalked !== true &&
      isMinimal(quorums, 'fast', asked) &&
      quorums.hold('classic', asked.slice(0, -1));
    return { ...noPhases, voters: isFast || isMinimal(quorums, 'classic', asked) ? asked : [], isFast };
  }
  if (outcome === 'failed' || first === undefined || leader === undefined) return noPhases;
  if (turn.node === leader) return { ...noPhases, voters: told };
  // In a classic round, a follower sends a request only to its leader.
  const isFast =
    quorums.has('fast') &&
    turn.via === undefined &&
    waves.length === 1 &&
    first.reached.some((node) => node !== leader);
  return isFast ? { ...noPhases, voters: told, isFast } : noPhases;
}

/** A turn names the winner of its election. The waves are those of the candidate, which is the one node that they did not go to. */
function canvassedIn(turn: Turn, { waves = [], hasTalked }: Step, quorums: NamedQuorums): Nodes {
  const reached = union(...waves.map((wave) => wave.reached));
  const candidates = except(union([turn.node], ...(hasTalked === true ? turn.waves.map(({ to }) => to) : [])), reached);
  const all = [...candidates, ...reached];
  return candidates.length === 1 && quorums.hold('leader-change', all) ? all : [];
}

/** A refused pre-vote shows nothing about votes, and neither does a request that all ignore. Only the last node may refuse in silence. */
function askedForVotes([node]: Nodes, waves: readonly Wave[], quorums: NamedQuorums, mayPreVote: boolean): Nodes {
  if (node === undefined) return [];
  const ofVote = roundTrips(node, waves, quorums).slice(Number(mayPreVote)).flat();
  const asked = union([node], ...ofVote.map(({ reached }) => reached));
  const isAtStake = quorums.hold('leader-change', asked) && except(asked.slice(1, -1), answeredIn(ofVote)).length === 0;
  return isAtStake ? asked : [];
}

function contacts(turn: Turn, { waves = [], hasTalked }: Step): Pick<Attempt, 'told' | 'asked'> {
  const talking = hasTalked === true ? turn.waves.flatMap(({ to }) => to) : [];
  return {
    told: union(sendersOf(turn), ...waves.flatMap(({ lateTo = [], reached }) => [lateTo, reached]), talking),
    asked: union(sendersOf(turn), ...waves.flatMap(({ lateFrom = [], heard }) => [lateFrom, heard]), talking),
  };
}

/** The first wave has no value if a request has succeeded with one round trip for each phase that needs other nodes. */
function toldAfterPromises(turn: Turn, seen: Step, quorums: NamedQuorums): Nodes {
  const { outcome, waves = [] } = seen;
  const isPlain =
    outcome === 'ok' &&
    !quorums.has('fast') &&
    !quorums.hold('leader-change', [turn.node]) &&
    waves.length === (quorums.hold('classic', [turn.node]) ? 1 : 2);
  return contacts(turn, isPlain ? { ...seen, waves: waves.slice(1) } : seen).told;
}

function readersFrom({ scene, steps }: PlayedScene, first: number): Nodes {
  return scene.steps.flatMap((step, place) => {
    if (place < first || steps[place]?.outcome !== 'ok' || !('request' in step) || step.request !== 'read') return [];
    return step.kind === 'turn' ? step.node : step.nodes;
  });
}

function tripsOfSuccesses({ scene, steps }: PlayedScene): readonly number[] {
  return scene.steps.flatMap((step, place) =>
    step.kind === 'turn' && step.request !== 'resume' && steps[place]?.outcome === 'ok'
      ? (steps[place].waves?.at(-1)?.trip ?? [])
      : [],
  );
}

/** Whether the nodes are a quorum that needs the last of them. */
export function isMinimal(quorums: NamedQuorums, path: 'leader-change' | 'classic' | 'fast', nodes: Nodes): boolean {
  return quorums.hold(path, nodes) && !quorums.hold(path, nodes.slice(0, -1));
}

function sendersOf({ node, via = node }: Turn): Nodes {
  return union([node, via]);
}

function union(...lists: readonly Nodes[]): Nodes {
  return [...new Set(lists.flat())];
}
