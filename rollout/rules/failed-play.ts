import { type NamedQuorums, type PlayedScene, type SeenVotes, seenVotes } from '#nemesis';

type Nodes = readonly string[];
type Step = PlayedScene['steps'][number];
type Waves = NonNullable<Step['waves']>;

/** What happened in a scene, whether or not its nodes kept the rules. Each place is that of a step. */
export type FailedPlay = Readonly<{
  quorums: NamedQuorums;
  hasLeader: boolean;
  turns: readonly SeenTurn[];
  restarts: readonly Restart[];
  votes: SeenVotes;
  /** The places of the first step in which no message is held, and of the last step with a request. */
  firstFree: number;
  lastRequest: number;
}>;

export type SeenTurn = Readonly<{
  place: number;
  node: string;
  /** A turn that is resumed has the request with which it goes on. */
  request: 'read' | 'write' | 'cas' | 'lead';
  isResumed: boolean;
  outcome: Step['outcome'];
  /** Whether the node, or the one through which its request went, has led before. */
  hasLed: boolean;
  waves: Waves;
  /** The senders and the nodes that may have heard from them. */
  told: Nodes;
  /** The senders and the nodes from which they may have heard, also in their unfinished turn before. */
  asked: Nodes;
  /** The senders and the nodes that answered, for each time that the sender went on. Empty: that is in doubt. */
  trips: readonly Nodes[];
}>;

export type Restart = Readonly<{ place: number; node: string; loss: 'kill' | 'power' }>;

/** Pure. */
export function failedPlay(played: PlayedScene, quorums: NamedQuorums): FailedPlay {
  const { scene, steps } = played;
  const [turns, restarts]: [SeenTurn[], Restart[]] = [[], []];
  const leaders = new Set([scene.leader]);
  for (const [place, { outcome, waves = [], hasTalked = false }] of steps.entries()) {
    const step = scene.steps[place];
    if ((step?.kind === 'kill' || step?.kind === 'power') && outcome === 'ok')
      for (const node of step.nodes) restarts.push({ place, node, loss: step.kind });
    // The groups talk freely, so from here on it is in doubt who has heard whom.
    if (step?.kind === 'elect') break;
    if (step?.kind !== 'turn') continue;
    const { node, via = node } = step;
    const own = turns.findLast((turn) => turn.node === node);
    const isResumed = step.request === 'resume';
    const request = step.request === 'resume' ? own?.request : step.request;
    if (request === undefined) continue;
    const senders = [node, via, ...(hasTalked ? step.waves.flatMap(({ to }) => to) : [])];
    const followsUnfinished = own !== undefined && own.outcome !== 'ok';
    const earlier = followsUnfinished ? own.asked : [];
    turns.push({
      place,
      node,
      request,
      isResumed,
      outcome,
      hasLed: leaders.has(node) || leaders.has(via),
      waves,
      told: union(senders, ...waves.flatMap(({ reached, lateTo = [] }) => [reached, lateTo])),
      asked: union(senders, earlier, ...waves.flatMap(({ heard, lateFrom = [] }) => [heard, lateFrom])),
      trips: hasTalked || isResumed ? [] : tripsOf(waves, senders),
    });
    if (request === 'lead' && outcome === 'ok') leaders.add(node);
  }
  const firstFree = scene.steps.findIndex(({ kind }) => kind === 'free');
  return {
    quorums,
    hasLeader: scene.leader !== undefined,
    turns,
    restarts,
    votes: seenVotes(played, quorums),
    firstFree: firstFree === -1 ? scene.steps.length : firstFree,
    lastRequest: scene.steps.findLastIndex((step) => 'request' in step),
  };
}

function tripsOf(waves: Waves, senders: Nodes): readonly Nodes[] {
  const trips: Nodes[] = [];
  let answered = senders;
  for (const { heard, lateFrom = [], goesOn } of waves) {
    answered = union(answered, heard, lateFrom);
    if (!goesOn) continue;
    trips.push(answered);
    answered = senders;
  }
  return trips;
}

function union(...lists: readonly Nodes[]): Nodes {
  return [...new Set(lists.flat())];
}
