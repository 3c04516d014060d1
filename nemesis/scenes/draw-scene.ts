import type { Rng } from '#interfaces';
import { without } from '../grudge.ts';
import type { NamedQuorums } from '../quorum/named-quorums.ts';
import { joined, minimalQuorum, preferredOrder, type TurnQuorums } from './draw-quorums.ts';
import type { Scene, SceneRequest, SceneStep, Turn, Wave } from './scene.ts';
import { scenePolicy as policy, type Trouble } from './scene-policy.ts';

export type SceneSetting = Readonly<{
  quorums: NamedQuorums;
  /** Null: the nodes have none. */
  leader: string | null;
  trouble: Trouble;
  /** How a restart ends a node. */
  ending: 'kill' | 'power';
  /** Whether the votes are meant for a fast round. */
  isFast: boolean;
  /** The round trips that recent requests have made before their last one, which brings the votes. */
  tripsSeen: readonly number[];
}>;

/** An earlier turn. Its `voters` and `promisers` include its senders. */
type Past = TurnQuorums &
  Readonly<{ node: string; senders: readonly string[]; isOpen: boolean; request: SceneRequest }>;

/** What a turn does. It `stops` before it has enough votes, `finishes` a new request, or `resumes` an earlier one. */
type Act = 'stops' | 'finishes' | 'resumes';

/**
 * Draws a scene. Some requests stop halfway, a write finishes, earlier requests go on, and reads look at the result. Each turn prefers the
 * nodes that know least about the turn before it, so the quorums overlap as little as the setting allows. Pure.
 */
export function drawScene(setting: SceneSetting, rng: Rng): Scene {
  return new SceneDraw(setting, rng).scene();
}

class SceneDraw {
  readonly #setting: SceneSetting;
  readonly #rng: Rng;
  readonly #steps: SceneStep[] = [];
  readonly #past: Past[] = [];
  /** The nodes that may think that they lead. The last one was elected last. */
  #leaders: readonly string[];
  /** The place of the step that cuts the first candidate off. */
  #beginning = 0;

  constructor(setting: SceneSetting, rng: Rng) {
    [this.#setting, this.#rng] = [setting, rng];
    this.#leaders = setting.leader === null ? [] : [setting.leader];
  }

  scene(): Scene {
    const { quorums, leader } = this.#setting;
    const rng = this.#rng;
    if (this.#has(policy.firstWrite))
      this.#beginning = this.#steps.push({
        kind: 'free',
        nodes: [leader ?? rng.pick(quorums.proposers)],
        request: 'write',
      });
    for (const [act, request] of this.#plot()) this.#addTurn(act, request);
    // Replicas of a log may have applied different commands, which shows only if each is asked.
    const asked = leader === null ? [rng.pick(this.#past).node] : joined(...this.#past.map(({ senders }) => senders));
    if (leader !== null || this.#has(policy.lastRead))
      this.#steps.push({ kind: 'free', nodes: asked, request: 'read' });
    return { ...(leader !== null && { leader }), steps: this.#steps };
  }

  /** A write without an answer may take effect at any time. So a client more often notices a read or a cas that wins too late. */
  #plot(): readonly (readonly [Act, SceneRequest])[] {
    const rng = this.#rng;
    const some = <Item>(counts: readonly number[], draw: () => Item): Item[] =>
      Array.from({ length: rng.pick(counts) }, draw);
    const rival = () => [this.#has(policy.rivalStops) ? 'stops' : 'finishes', rng.pick(policy.rivalRequests)] as const;
    const isOvertaken = this.#has(policy.overtakenWrite);
    return [
      ...(isOvertaken
        ? [['stops', 'write'] as const, rival(), ...some(policy.overtakenResumes, () => ['resumes', 'write'] as const)]
        : [...some(policy.rivals, rival), ['finishes', 'write'] as const]),
      ...some(policy.resumes, () => ['resumes', 'read'] as const),
      ...some(policy.reads, () => ['finishes', 'read'] as const),
    ];
  }

  #addTurn(act: Act, wanted: SceneRequest): void {
    const { quorums, leader, isFast } = this.#setting;
    const last = this.#past.at(-1);
    const earlier = this.#past.filter(({ node }) => node !== last?.node);
    const resumed = act === 'resumes' ? (earlier.find(({ isOpen }) => isOpen) ?? earlier.at(-1)) : undefined;
    if (act === 'resumes' && resumed === undefined) return;
    const order = this.#order(wanted === 'read' && act === 'finishes');
    const node = resumed?.node ?? this.#proposer(order);
    const senders = resumed?.senders ?? this.#sendersAround(node, act);
    const acceptors = order.filter((one) => quorums.isAcceptor(one));
    const promisers = minimalQuorum(quorums, 'leader-change', { senders, order: acceptors });
    const ofVotes = this.#has(policy.otherVoters) ? preferredOrder(acceptors, [promisers], this.#rng) : acceptors;
    const path =
      isFast && (leader === null || this.#leaders.length === 1) && this.#has(policy.staysFast) ? 'fast' : 'classic';
    const voters = minimalQuorum(quorums, path, { senders, order: ofVotes });
    const needsPromises = leader === null ? act !== 'resumes' && path !== 'fast' : this.#needsElection(senders, act);

    this.#addRestart(node, joined([node], needsPromises ? promisers : voters), act);
    if (leader !== null && needsPromises) this.#addElection(node, promisers);
    const trips = leader === null && act !== 'resumes' ? this.#tripsBeforeVotes(path) : 0;
    const few = act === 'stops' ? this.#tooFew(voters) : null;
    const waves = [
      ...Array.from({ length: trips }, () => this.#wave(promisers, voters, senders)),
      few ?? this.#wave(voters, promisers, senders),
    ];
    const [, via] = senders;
    const request = act === 'resumes' ? 'resume' : wanted;
    const turn: Turn = {
      kind: 'turn',
      node,
      request,
      ...(via !== undefined && { via }),
      waves,
      ...(few !== null && { stops: true }),
    };
    this.#steps.push(this.#withFailure(turn, voters));
    if (resumed !== undefined) this.#past.splice(this.#past.indexOf(resumed), 1);
    this.#past.push({
      node,
      senders,
      request: resumed?.request ?? wanted,
      isOpen: few !== null,
      promisers: joined(senders, needsPromises ? promisers : []),
      voters: joined(senders, few === null ? voters : joined(few.to, few.unheard ?? [])),
    });
  }

  /** All nodes, and first those that know least. A read keeps away from the last write, and prefers the votes that have lost against it. */
  #order(isRead: boolean): readonly string[] {
    const { nodes } = this.#setting.quorums;
    const last = this.#past.at(-1);
    if (last === undefined || !this.#has(policy.leastOverlap)) return this.#rng.shuffled(nodes);
    const written = this.#past.findLast(({ request, isOpen }) => request !== 'read' && !isOpen);
    if (isRead && written !== undefined) {
      const losers = this.#past.filter((past) => past !== written).flatMap(({ voters }) => voters);
      return preferredOrder(nodes, [written.senders, written.voters, without(nodes, losers)], this.#rng);
    }
    // A read may also find a write that nobody has finished.
    if (isRead && last.isOpen && this.#has(1 / 2))
      return preferredOrder(nodes, [last.senders, without(nodes, last.voters)], this.#rng);
    return preferredOrder(nodes, [last.senders, last.voters, last.promisers], this.#rng);
  }

  #proposer(order: readonly string[]): string {
    const { quorums, leader, trouble, isFast } = this.#setting;
    const [first] = this.#past;
    if (first === undefined && leader !== null && !isFast) return leader;
    // Only a node that proposes again can get late answers, or use a round again.
    const again = this.#past.at(trouble === 'proposer-restarts' ? -1 : -2) ?? first;
    if (again !== undefined && this.#has(policy.sameProposer[trouble] ?? 0)) return again.node;
    const proposers = order.filter((node) => quorums.proposers.includes(node));
    // A proposer usually counts its own vote first, so its place decides the order of the votes.
    const near = proposers.slice(0, this.#has(policy.unawareProposer) ? 1 : Math.ceil((proposers.length + 1) / 2));
    return this.#rng.pick(near);
  }

  /** In a fast round any node proposes, but it may need the leader to learn the result. */
  #sendersAround(node: string, act: Act): readonly string[] {
    const leader = this.#leaders.at(-1);
    if (leader === undefined || act === 'stops' || !this.#setting.isFast) return [node];
    const hasFinished = this.#past.some(({ isOpen }) => !isOpen);
    return this.#has(hasFinished ? policy.keepsLeader.later : policy.keepsLeader.atFirst)
      ? joined([node, leader])
      : [node];
  }

  #needsElection(senders: readonly string[], act: Act): boolean {
    if (act === 'resumes' || (act === 'stops' && this.#setting.isFast)) return false;
    const [node = ''] = senders;
    if (senders.length > 1 || this.#leaders.at(-1) === node) return false;
    return !(this.#leaders.includes(node) && this.#has(policy.deposedLeaderActs));
  }

  /**
   * The first candidate is cut off before anything else happens, and its messages wait. So it wins within a moment, while the old leader
   * still thinks that it leads. A node that has a part before its election has to wait for its timeout then.
   */
  #addElection(node: string, promisers: readonly string[]): void {
    const hasPart = (step: SceneStep): boolean =>
      step.kind === 'turn'
        ? step.node === node
        : step.kind !== 'free' && (step.kind === 'alone' || step.kind === 'cut-off' || step.nodes.includes(node));
    const isEarly =
      node !== this.#setting.leader &&
      !this.#steps.some(hasPart) &&
      !this.#past.some(({ voters }) => voters.includes(node));
    if (isEarly) this.#steps.splice(this.#beginning, 0, { kind: 'cut-off', nodes: [node] });
    else this.#steps.push({ kind: 'alone', nodes: [node] });
    this.#steps.push({ kind: 'turn', node, request: 'lead', waves: [this.#wave(promisers, [], [node])] });
    this.#leaders = isEarly ? [...this.#leaders, node] : [node];
  }

  /** Restarts the only nodes that can tell the next turn of the last one, or the next proposer. */
  #addRestart(node: string, asked: readonly string[], act: Act): void {
    const { trouble, ending } = this.#setting;
    const last = this.#past.at(-1);
    const busy = this.#past.filter(({ isOpen }) => isOpen).map((past) => past.node);
    const witnesses = last === undefined ? [] : last.isOpen ? joined(last.promisers, last.voters) : last.voters;
    const common = without(asked, busy).filter((one) => witnesses.includes(one));
    const nodes =
      trouble === 'witnesses-restart' ? common : trouble === 'proposer-restarts' && act !== 'resumes' ? [node] : [];
    // After the write, only its votes matter.
    const isAfterRead = last?.request === 'read' && !last.isOpen && trouble === 'witnesses-restart';
    if (nodes.length === 0 || isAfterRead || !this.#has(policy.restarts)) return;
    this.#steps.push({ kind: ending, nodes });
    this.#leaders = without(this.#leaders, nodes);
  }

  #tripsBeforeVotes(path: 'fast' | 'classic'): number {
    const { tripsSeen } = this.#setting;
    if (path === 'fast') return 0;
    return this.#rng.pick(tripsSeen.length === 0 || this.#has(policy.otherTrips) ? [0, 1, 1, 2] : tripsSeen);
  }

  /** The sender may be in another phase than the expected one. It then gets the `spare` nodes too. */
  #wave(quorum: readonly string[], spare: readonly string[], senders: readonly string[]): Wave {
    const { quorums, trouble } = this.#setting;
    const to = joined(this.#has(policy.unawareFirst) ? quorum : this.#rng.shuffled(quorum), spare);
    const others = without(quorums.nodes, senders).filter((node) => quorums.isAcceptor(node));
    if (trouble === 'repeats') return { to: this.#has(policy.shortWave) ? quorum.slice(0, -1) : to, twice: true };
    if (trouble !== 'late-messages') return { to };
    const unheard = this.#past.length === 0 ? without(others, quorum) : [];
    return {
      to,
      ...(unheard.length > 0 && { unheard }),
      ...(this.#past.length > 0 && this.#has(policy.lateWave) && { late: this.#rng.shuffled(others) }),
    };
  }

  /** One node too few votes, or still fewer. Or a whole quorum does, and nobody learns that. */
  #tooFew(voters: readonly string[]): Wave {
    const kind =
      this.#setting.trouble === 'late-messages' && this.#has(1 / 2) ? 'unheard' : this.#rng.pick(policy.fewVotes);
    if (kind === 'unheard') return { to: [], unheard: voters };
    return { to: voters.slice(0, kind === 'one short' ? -1 : this.#rng.int(0, Math.max(0, voters.length - 2))) };
  }

  #withFailure(turn: Turn, voters: readonly string[]): Turn {
    if (this.#setting.trouble !== 'power-at-answer' || (turn.request === 'read' && turn.stops !== true)) return turn;
    // The last whole wave has the votes of a request that finishes, and the promises of one that stops.
    const place = turn.waves.length - (turn.stops === true ? 2 : 1);
    const wave = turn.waves[place];
    const failing =
      (turn.stops === true ? wave?.to : wave?.to.filter((node) => voters.includes(node)))?.slice(-1) ?? [];
    return wave === undefined || failing.length === 0
      ? turn
      : { ...turn, waves: turn.waves.with(place, { ...wave, failing }) };
  }

  #has(share: number): boolean {
    return this.#rng.fraction() < share;
  }
}
