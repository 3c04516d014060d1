import type { Rng } from '#interfaces';
import { without } from '../grudge.ts';
import type { NamedQuorums } from '../quorum/named-quorums.ts';
import { type Act, drawPlot } from './draw-plot.ts';
import { joined, minimalQuorum, preferredOrder, type TurnQuorums } from './draw-quorums.ts';
import type { Scene, SceneStep, Turn, Wave } from './scene.ts';
import { type Plot, scenePolicy as policy, type SceneRequest, type Trouble } from './scene-policy.ts';

export type SceneSetting = Readonly<{
  quorums: NamedQuorums;
  /** Null: the nodes have none. */
  leader: string | null;
  trouble: Trouble;
  /** How a restart ends a node. */
  ending: 'kill' | 'power';
  /** Whether the votes are meant for a fast round. */
  isFast: boolean;
  /** Absent: it is drawn. */
  plot?: Plot;
  /** The round trips that recent requests have made before their last one, which brings the votes. */
  tripsSeen: readonly number[];
}>;

/** An earlier turn. Its `voters` and `promisers` include its senders. */
type Past = TurnQuorums &
  Readonly<{ node: string; senders: readonly string[]; isOpen: boolean; request: SceneRequest }>;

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
        nodes: [leader ?? rng.pick(quorums.frontNodes)],
        request: 'write',
      });
    const plot = drawPlot(this.#setting, rng);
    for (const [place, act] of plot.entries()) this.#addTurn(act, plot[place + 1]);
    // Replicas of a log may have applied different commands, which shows only if each is asked.
    const asked = leader === null ? [rng.pick(this.#past).node] : joined(...this.#past.map(({ senders }) => senders));
    if (leader !== null || this.#has(policy.lastRead))
      this.#steps.push({ kind: 'free', nodes: asked, request: 'read' });
    return { ...(leader !== null && { leader }), steps: this.#steps };
  }

  #addTurn({ does: act, request, followsRestart = false, finds }: Act, next: Act | undefined): void {
    const { leader, trouble, isFast } = this.#setting;
    // With a leader only an election brings promises, and only the old leader can profit if they are forgotten.
    const testsPromises = leader !== null && trouble === 'witnesses-restart' && !isFast;
    const isElected = testsPromises && act === 'stops' && next?.followsRestart === true;
    const deposed =
      testsPromises && followsRestart && this.#past.at(-1)?.isOpen === true ? this.#leaders[0] : undefined;
    const earlier = this.#past.filter(({ node }) => node !== this.#past.at(-1)?.node);
    const resumed = act === 'resumes' ? (earlier.find(({ isOpen }) => isOpen) ?? earlier.at(-1)) : undefined;
    if (act === 'resumes' && resumed === undefined) return;
    const order = finds === undefined ? this.#order(act, request, followsRestart) : this.#orderToFind(finds);
    const node = resumed?.node ?? deposed ?? this.#proposer(order, isElected);
    // A rival that goes on for longer learns what has happened, and repairs the harm of its old messages.
    const isBrief = resumed !== undefined && this.#past.some(({ isOpen }) => !isOpen) && this.#has(policy.briefResume);
    const senders = isBrief ? [node] : this.#sendersAround(node, act);
    const path = this.#pathOf(senders, act);
    const { promisers, voters } = this.#quorums(path, { senders, order }, act === 'finishes' && request === 'write');
    const asksForPromises = (): boolean =>
      leader === null ? act !== 'resumes' && path !== 'fast' : this.#needsElection(senders, act);

    if (followsRestart) this.#addRestart(node, joined([node], asksForPromises() ? promisers : voters));
    const promising = asksForPromises() ? promisers : null;
    if (leader !== null && promising !== null) this.#addElection(node, joined(promising, senders.slice(1)));
    const trips = leader === null && promising !== null ? this.#tripsBeforeVotes() : 0;
    const few = act === 'stops' ? this.#tooFew(isElected ? [] : voters, path) : null;
    const waves = [
      ...Array.from({ length: trips }, () => this.#wave(promisers, voters, senders)),
      few ?? this.#wave(voters, promisers, senders),
    ];
    const [, via] = senders;
    const more = { ...(via !== undefined && { via }), ...((few !== null || isBrief) && { stops: true }) };
    const turn = this.#withFailure(
      { kind: 'turn', node, request: act === 'resumes' ? 'resume' : request, waves, ...more },
      voters,
    );
    this.#steps.push(turn);
    // The next turns prefer a node that has lost its power, as if it knew nothing.
    const knowing = (nodes: readonly string[]): readonly string[] =>
      without(
        joined(senders, nodes),
        turn.waves.flatMap(({ failing = [] }) => failing),
      );
    if (resumed !== undefined) this.#past.splice(this.#past.indexOf(resumed), 1);
    this.#past.push({
      node,
      senders,
      request: resumed?.request ?? request,
      isOpen: few !== null,
      promisers: knowing(promising ?? []),
      voters: knowing(few === null ? voters : joined(few.to, few.unheard ?? [])),
    });
  }

  /** The first leader has had the time to open a fast round, and one that was just elected usually has not. */
  #pathOf(senders: readonly string[], act: Act['does']): 'fast' | 'classic' {
    const { quorums, leader, isFast } = this.#setting;
    const isInFirstRound = this.#leaders[0] === leader && (senders.includes(leader) || (isFast && act !== 'finishes'));
    const mayBeFast = leader === null || (act === 'stops' && !isFast) ? isFast : quorums.has('fast') && isInFirstRound;
    return mayBeFast && this.#has(policy.staysFast) ? 'fast' : 'classic';
  }

  /** `mayDiffer`: the two quorums may keep away from each other, so that nodes vote that have not promised. */
  #quorums(
    path: 'fast' | 'classic',
    { senders, order }: Parameters<typeof minimalQuorum>[2],
    mayDiffer: boolean,
  ): TurnQuorums {
    const { quorums, trouble } = this.#setting;
    const acceptors = order.filter((node) => quorums.isAcceptor(node));
    const quorum = (wanted: Parameters<typeof minimalQuorum>[1], avoided: readonly string[] = []): readonly string[] =>
      minimalQuorum(quorums, wanted, { senders, order: joined(without(acceptors, avoided), avoided) });
    const [promisers, voters] = [quorum('leader-change'), quorum(path)];
    if (!mayDiffer || trouble.includes('restart') || !this.#has(policy.otherVoters)) return { promisers, voters };
    return this.#has(policy.unawareVoters)
      ? { promisers: quorum('leader-change', voters), voters }
      : { promisers, voters: quorum(path, promisers) };
  }

  /** All nodes, and first those that know least. A read keeps away from the last write, and prefers the votes that have lost against it. */
  #order(act: Act['does'], request: SceneRequest, followsRestart: boolean): readonly string[] {
    const { nodes } = this.#setting.quorums;
    const last = this.#past.at(-1);
    if (last === undefined) return preferredOrder(nodes, [this.#leaders], this.#rng);
    if (!this.#has(policy.leastOverlap)) return this.#rng.shuffled(nodes);
    const avoiding = (...groups: (readonly string[])[]): readonly string[] => preferredOrder(nodes, groups, this.#rng);
    if (act === 'resumes' && !last.isOpen && this.#has(policy.resumesAtVoters))
      return avoiding(last.senders, without(nodes, last.voters), last.promisers);
    const writes = this.#past.filter((past) => past.request !== 'read');
    const written = writes.findLast(({ isOpen }) => !isOpen) ?? writes.at(-1);
    if (act !== 'finishes' || request !== 'read' || written === undefined)
      return avoiding(last.senders, last.voters, last.promisers);
    // The first read finds a write that has stopped halfway. Its proposer may be busy, and is only asked.
    if (written === last && last.isOpen) {
      const [reader = '', ...others] = avoiding(last.senders, without(nodes, last.voters));
      return joined([reader], last.voters, others);
    }
    if (followsRestart && this.#has(policy.proposerIsWitness))
      return avoiding(without(written.voters, written.senders), written.senders);
    const losers = this.#past.filter((past) => past !== written).flatMap(({ voters }) => voters);
    return avoiding(written.senders, written.voters, without(nodes, losers));
  }

  /** All nodes, and first the voters of the first `count` turns. A proposer with an open request may be busy, so another node begins. */
  #orderToFind(count: number): readonly string[] {
    const { nodes } = this.#setting.quorums;
    const wanted = this.#past.slice(0, count).flatMap(({ voters }) => voters);
    const avoided = without(
      this.#past.flatMap(({ voters }) => voters),
      wanted,
    );
    const order = preferredOrder(nodes, [avoided, without(nodes, wanted)], this.#rng);
    const busy = this.#past.filter(({ isOpen }) => isOpen).map(({ node }) => node);
    return joined(without(order, [...busy, ...avoided]).slice(0, 1), order);
  }

  #proposer(order: readonly string[], isElected: boolean): string {
    const { quorums, leader, trouble, isFast } = this.#setting;
    const [first] = this.#past;
    const proposers = order.filter((node) => quorums.frontNodes.includes(node));
    const [candidate] = without(proposers, this.#leaders);
    if (isElected && candidate !== undefined) return candidate;
    if (first === undefined && leader !== null && !isFast && this.#has(policy.leaderBegins)) return leader;
    const [deposed] = this.#leaders.slice(0, -1);
    if (deposed !== undefined && this.#has(policy.deposedLeaderActs)) return deposed;
    const isAgain =
      trouble === 'late-messages' ? this.#past.length > 1 : trouble === 'proposer-restarts' && this.#past.length === 1;
    if (first !== undefined && isAgain && this.#has(policy.sameProposer)) return first.node;
    // A proposer usually counts its own vote first, so its place decides the order of the votes.
    const near = proposers.slice(0, this.#has(policy.unawareProposer) ? 1 : Math.ceil((proposers.length + 1) / 2));
    return this.#rng.pick(near);
  }

  /** In a fast round any node proposes, but it may need the leader to learn the result. */
  #sendersAround(node: string, act: Act['does']): readonly string[] {
    const leader = this.#leaders.at(-1);
    if (leader === undefined || act === 'stops' || !this.#setting.isFast) return [node];
    if (act === 'resumes') return joined([node, leader]);
    const hasFinished = this.#past.some(({ isOpen }) => !isOpen);
    return this.#has(hasFinished ? policy.keepsLeader.later : policy.keepsLeader.atFirst)
      ? joined([node, leader])
      : [node];
  }

  #needsElection(senders: readonly string[], act: Act['does']): boolean {
    if (this.#leaders.length === 0) return true;
    if (act === 'resumes' || (act === 'stops' && this.#setting.isFast)) return false;
    return !senders.some((node) => this.#leaders.includes(node));
  }

  /**
   * The first candidate is cut off before anything else happens, and its messages wait. So it wins within a moment, while the old leader
   * still thinks that it leads. A node that has a part before its election has to wait for its timeout then.
   */
  #addElection(node: string, promisers: readonly string[]): void {
    const hasPart = (step: SceneStep): boolean =>
      step.kind === 'turn'
        ? step.node === node
        : step.kind !== 'free' &&
          step.kind !== 'elect' &&
          (step.kind === 'alone' || step.kind === 'cut-off' || step.nodes.includes(node));
    const isEarly =
      this.#leaders.length > 0 &&
      node !== this.#setting.leader &&
      !this.#steps.some(hasPart) &&
      !this.#past.some(({ voters }) => voters.includes(node));
    if (isEarly) this.#steps.splice(this.#beginning, 0, { kind: 'cut-off', nodes: [node] });
    else this.#steps.push({ kind: 'alone', nodes: [node] });
    this.#steps.push({ kind: 'turn', node, request: 'lead', waves: [this.#wave(promisers, [], [node])] });
    this.#leaders = isEarly ? [...this.#leaders, node] : [node];
  }

  /** Restarts the only nodes that can tell the next turn of the last one, or the next proposer. */
  #addRestart(node: string, asked: readonly string[]): void {
    const { trouble, ending } = this.#setting;
    const last = this.#past.at(-1);
    const busy = this.#past.filter(({ isOpen }) => isOpen).map((past) => past.node);
    const witnesses = last === undefined ? [] : last.isOpen ? joined(last.promisers, last.voters) : last.voters;
    const common = without(asked, busy).filter((one) => witnesses.includes(one));
    const nodes = trouble === 'proposer-restarts' ? [node] : common;
    if (nodes.length === 0) return;
    this.#steps.push({ kind: ending, nodes });
    this.#leaders = without(this.#leaders, nodes);
  }

  #tripsBeforeVotes(): number {
    const { tripsSeen } = this.#setting;
    // Late promises are those that the first proposer has never heard.
    if (this.#setting.trouble === 'late-messages' && this.#past.length === 0 && this.#has(1 / 3)) return 0;
    return this.#rng.pick(tripsSeen.length === 0 || this.#has(policy.otherTrips) ? [0, 1, 1, 2] : tripsSeen);
  }

  /** The sender may be in another phase than the expected one. It then gets the `spare` nodes too. */
  #wave(quorum: readonly string[], spare: readonly string[], senders: readonly string[]): Wave {
    const { quorums, trouble } = this.#setting;
    const to = joined(this.#has(policy.unawareFirst) ? quorum : this.#rng.shuffled(quorum), spare);
    const others = without(quorums.nodes, senders).filter((node) => quorums.isAcceptor(node));
    if (trouble === 'repeats') return { to: this.#has(policy.shortWave) ? quorum.slice(0, -1) : to, twice: true };
    if (trouble !== 'late-messages') return { to };
    // The last proposer may have sent its result to all.
    const knowing = this.#has(policy.leastOverlap) ? (this.#past.at(-1)?.senders ?? []) : [];
    const unheard = this.#past.length === 0 ? without(others, quorum) : [];
    return {
      to,
      ...(unheard.length > 0 && { unheard }),
      ...(this.#past.length > 0 &&
        this.#has(policy.lateWave) && { late: this.#rng.shuffled(without(others, knowing)) }),
    };
  }

  /** One node too few votes, or still fewer. Or a whole quorum does, and nobody learns that. */
  #tooFew(voters: readonly string[], path: 'fast' | 'classic'): Wave {
    const kind =
      this.#setting.trouble === 'late-messages' && this.#has(1 / 2) ? 'unheard' : this.#rng.pick(policy.fewVotes[path]);
    if (kind === 'unheard' && voters.length > 0) return { to: [], unheard: voters };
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
