import { without } from '../grudge.ts';
import type { NamedQuorums } from '../quorum/named-quorums.ts';
import { playElection } from './play-election.ts';
import { playTurn, sendersOf } from './play-turn.ts';
import {
  type Election,
  type PlayedScene,
  type PlayedStep,
  type Scene,
  type SceneStep,
  swappedScene,
  type Turn,
} from './scene.ts';
import type { SceneRequest } from './scene-policy.ts';
import type { SceneStage, SentRequest } from './scene-stage.ts';

/** `winners`: for each candidate of the step, the node that was elected in its place. */
type StepEnd = Omit<PlayedStep, 'atMs'> &
  Readonly<{ winners?: readonly (readonly [candidate: string, winner: string])[] }>;

const waitMs = {
  /** For a node that tries again after a refusal or a timeout. */
  retry: 1_200,
  /** For an answer while nothing is held. */
  answer: 3_000,
  /** For the requests of a scene that are still open at its end. */
  leftOver: 600,
  election: 10_000,
  usualTimeout: 1_000,
  askForLeader: 150,
  /** A new leader may take no request before its first heartbeat. */
  heartbeat: 200,
  /** For leaders to hear of each other, and to open a fast round. */
  settle: 500,
} as const;

/** A node that is alone gets the time for so many elections, so that its round is above those of the nodes that wake. */
const lonelyElections = 4;

/** A patient player waits so many hops for the next messages of a candidate. */
const candidateHops = 4;

/** Each client of a node may have a closed connection. */
const resendsMax = 3;

/** Plays scenes on one cluster. */
export class ScenePlayer {
  /**
   * Whether it allows for the habits of Raft and ZooKeeper. Their leaders may send nothing while a heartbeat has no answer, and an election
   * may close the connections of the clients. A candidate and its voters get the time to sync their disks.
   */
  readonly #isEager: boolean;
  readonly #stage: SceneStage;
  readonly #quorums: NamedQuorums;
  /** The last request of each node in this scene, and the number of the last message before it. */
  readonly #requests = new Map<string, Readonly<{ sent: SentRequest; after: number }>>();
  /** How long nodes were seen to wait for their leader. */
  readonly #electionTimesMs: number[] = [];
  #hasLeader = false;
  #isHolding = false;

  constructor(stage: SceneStage, quorums: NamedQuorums, { hasLeader }: Readonly<{ hasLeader: boolean }>) {
    this.#isEager = hasLeader && !quorums.has('fast');
    this.#stage = stage;
    this.#quorums = quorums;
  }

  /** The only node among these that leads. Null: there was none in time. */
  async leader(among: readonly string[] = this.#quorums.frontNodes): Promise<string | null> {
    let leaders: readonly string[] = [];
    const hasOne = async (): Promise<boolean> => {
      const leads = await Promise.all(among.map((node) => this.#stage.leads(node)));
      leaders = among.filter((_, place) => leads[place]);
      return leaders.length === 1;
    };
    return (await this.#stage.until(hasOne, waitMs.election, waitMs.askForLeader)) ? (leaders[0] ?? null) : null;
  }

  /** Nothing is held or down afterwards. The leader of the scene has to lead. */
  async play(scene: Scene): Promise<PlayedScene> {
    const stage = this.#stage;
    const key = stage.clients.begin();
    const steps = [...scene.steps];
    const played: PlayedStep[] = [];
    this.#hasLeader = scene.leader !== undefined;
    this.#requests.clear();
    try {
      for (const [place, step] of steps.entries()) {
        const atMs = Math.floor(stage.nowMs);
        const { winners = [], ...end } = await this.#playStep(step);
        played.push({ atMs, ...end });
        // The further steps need these leaders, and each would wait for them in vain.
        if (step.kind === 'elect' && end.outcome !== 'ok') break;
        for (const pair of winners)
          steps.splice(place, Infinity, ...swappedScene({ steps: steps.slice(place) }, ...pair).steps);
      }
      await this.#open();
    } finally {
      if (this.#isHolding) stage.gate.open();
    }
    if (!this.#hasLeader) await stage.until(() => stage.clients.openCount() === 0, waitMs.leftOver);
    return { scene: { ...scene, steps }, key, steps: played, isViolated: stage.clients.isViolated() };
  }

  async #playStep(step: SceneStep): Promise<StepEnd> {
    switch (step.kind) {
      case 'turn':
        return step.request === 'lead' ? this.#elect(step) : this.#request(step, step.request);
      case 'elect':
        return this.#electApart(step);
      case 'free':
        return this.#free(step.nodes, step.request);
      case 'cut-off':
        return this.#cutOff(step.nodes, step.until);
      case 'alone':
        return this.#leaveAlone(step.nodes);
      case 'kill':
      case 'power':
        if (step.kind === 'power' && step.tears === true) await this.#open();
        else this.#hold([]);
        return outcomeOf(await this.#stage.restart(step.kind, step.nodes));
    }
  }

  async #free(nodes: readonly string[], request: SceneRequest): Promise<StepEnd> {
    const stage = this.#stage;
    await this.#open();
    let isOk = true;
    for (const node of nodes) {
      let sent = stage.clients.send(node, request);
      const untilAnswer = (): Promise<boolean> =>
        stage.until(() => sent.outcome !== 'open', waitMs.answer, 5 * stage.hopMs);
      await untilAnswer();
      if (this.#isEager && sent.outcome === 'failed' && request !== 'cas') {
        sent = stage.clients.send(node, request);
        await untilAnswer();
      }
      if (sent.outcome === 'ok') stage.noteAnswerTime(sent.tookMs);
      isOk &&= sent.outcome === 'ok';
    }
    return outcomeOf(isOk);
  }

  async #request(turn: Turn, request: SceneRequest | 'resume'): Promise<StepEnd> {
    const stage = this.#stage;
    const senders = sendersOf(turn);
    this.#hold(senders);
    let beginsAtOnce = false;
    for (let resends = 0; request !== 'resume' && resends <= resendsMax; resends += 1) {
      const { count: after } = stage.gate.waiting([]);
      const sent = stage.clients.send(turn.node, request);
      this.#requests.set(turn.node, { sent, after });
      // The next messages of a leader may be only heartbeats.
      await stage.sleep((this.#hasLeader ? 2 + senders.length : 2) * stage.hopMs);
      if (!this.#isEager) break;
      const hasSent = Object.values(stage.gate.waiting(senders).newest).some((last) => last > after);
      beginsAtOnce = (sent.outcome === 'failed' || !hasSent) && (await stage.leads(turn.node));
      if (!beginsAtOnce || sent.outcome !== 'failed') break;
    }
    const { sent, after: before = 0 } = this.#requests.get(turn.node) ?? {};
    // What a finished request has left behind still arrives, in one wave.
    const isFinished = request === 'resume' && sent?.outcome !== 'open';
    const isOver = (): boolean => !isFinished && sent?.outcome !== 'open';
    // The held messages of an open request are late only when its node has given up on them, and has asked again.
    const asksAgain = request === 'resume' && !isFinished && turn.waves[0]?.late !== undefined;
    const after = asksAgain ? stage.gate.waiting([]).count : before;
    if (asksAgain) await stage.until(isOver, waitMs.leftOver, waitMs.askForLeader);
    const own = isFinished ? { ...turn, waves: turn.waves.slice(0, 1), stops: true } : turn;
    const parts = { stage, quorums: this.#quorums, after, keepsOrder: this.#hasLeader, isOver };
    const waves = await playTurn(own, { ...parts, beginsAtOnce, patienceMs: waitMs.retry });
    // In some protocols the acceptors have to talk to each other.
    const hasTalked = own.stops !== true && !isOver();
    if (hasTalked) {
      this.#hold(membersOf(turn));
      await stage.until(isOver, waitMs.leftOver);
    }
    return { outcome: sent?.outcome ?? 'failed', waves, ...(hasTalked && { hasTalked }) };
  }

  /** If the node does not win at once, the nodes of its turn elect whom they like. */
  async #elect(turn: Turn): Promise<StepEnd> {
    const stage = this.#stage;
    this.#hold([]);
    let leads = false;
    const isOver = async (): Promise<boolean> => (leads ||= await stage.leads(turn.node));
    const waves = await playTurn(turn, {
      stage,
      quorums: this.#quorums,
      after: 0,
      keepsOrder: true,
      patienceMs: this.#isEager ? candidateHops * stage.hopMs : 0,
      isPatient: this.#isEager,
      isOver,
    });
    if (leads) await this.#untilSending([turn.node], waitMs.heartbeat);
    if (leads || turn.stops === true) return { outcome: leads ? 'ok' : 'open', waves };
    const members = membersOf(turn);
    this.#hold(members);
    const winner = await this.leader(members.filter((node) => this.#quorums.frontNodes.includes(node)));
    if (winner !== null) await this.#untilSending([winner], waitMs.heartbeat);
    return {
      ...outcomeOf(winner !== null),
      waves,
      hasTalked: true,
      ...(winner !== null && { winners: [[turn.node, winner]] }),
    };
  }

  async #electApart(election: Election): Promise<StepEnd> {
    this.#isHolding = true;
    const parts = { stage: this.#stage, candidates: this.#quorums.frontNodes, limitMs: waitMs.election };
    const leaders = await playElection(election, parts);
    const winners = election.groups.map(([first = ''], place) => [first, leaders[place] ?? first] as const);
    return { ...outcomeOf(!leaders.includes(undefined)), winners };
  }

  async #cutOff(nodes: readonly string[], until?: readonly string[]): Promise<StepEnd> {
    const stage = this.#stage;
    const startMs = stage.nowMs;
    const others = without(stage.cluster.nodes, nodes);
    this.#hold(others);
    await stage.sleep(waitMs.askForLeader); // they still answer what they have got
    const haveSent = await this.#untilSending(until ?? nodes, waitMs.election);
    if (until !== undefined) {
      const leads = await Promise.all(
        others.map(async (node) => this.#quorums.frontNodes.includes(node) && stage.leads(node)),
      );
      return { ...outcomeOf(haveSent), isLed: leads.includes(true) };
    }
    if (haveSent) this.#electionTimesMs.push(stage.nowMs - startMs);
    return outcomeOf(haveSent);
  }

  async #leaveAlone(nodes: readonly string[]): Promise<StepEnd> {
    const stage = this.#stage;
    const { cluster, signal } = stage;
    this.#hold([]);
    const { count } = stage.gate.waiting([]);
    const pause = { kind: 'pause', nodes: without(cluster.nodes, nodes) } as const;
    const active = await stage.addFault(pause, { mayOverlap: true });
    const times = this.#electionTimesMs.toSorted((one, other) => one - other);
    // The longest times may be those of a candidate that asks again only on a new connection.
    const electionMs = times.at(this.#isEager ? (times.length - 1) >> 1 : -1) ?? 0;
    await stage.sleep(lonelyElections * Math.max(waitMs.usualTimeout, electionMs));
    await active.heal(signal);
    return outcomeOf(Object.values(stage.gate.waiting(nodes).newest).some((last) => last > count));
  }

  /** Whether each of the nodes sends a further message in time. */
  #untilSending(nodes: readonly string[], limitMs: number): Promise<boolean> {
    const { gate, hopMs } = this.#stage;
    const { count } = gate.waiting([]);
    const hasSent = (node: string): boolean => Object.values(gate.waiting([node]).newest).some((last) => last > count);
    return this.#stage.until(() => nodes.every(hasSent), limitMs, 4 * hopMs);
  }

  #hold(talking: readonly string[]): void {
    this.#isHolding = true;
    this.#stage.gate.hold(talking);
  }

  async #open(): Promise<void> {
    if (!this.#isHolding) return;
    this.#isHolding = false;
    this.#stage.gate.open();
    await this.#stage.sleep(this.#hasLeader ? waitMs.settle : 3 * this.#stage.hopMs);
    if (this.#hasLeader) await this.leader();
  }
}

function membersOf(turn: Turn): readonly string[] {
  return [...new Set([...sendersOf(turn), ...turn.waves.flatMap(({ to }) => to)])];
}

function outcomeOf(isOk: boolean): StepEnd {
  return { outcome: isOk ? 'ok' : 'failed' };
}
