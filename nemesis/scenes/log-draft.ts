import type { Rng } from '#interfaces';
import { without } from '../grudge.ts';
import type { NamedQuorums } from '../quorum/named-quorums.ts';
import { joined, minimalQuorum } from './draw-quorums.ts';
import type { Scene, SceneStep, Turn, Wave } from './scene.ts';
import { logPolicy as policy, type SceneRequest, type Trouble } from './scene-policy.ts';

export type Nodes = readonly string[];

/** The steps of a scene for nodes with a leader and a log, while a plot writes them. */
export class LogDraft {
  /** On nodes with two settings, a plot replaces them when a node with the other one acts. */
  quorums: NamedQuorums;
  readonly rng: Rng;
  /** The node that leads at the beginning. */
  readonly leader: string;
  /** How a restart ends a node. Null: no node may restart. */
  readonly ending: 'kill' | 'power' | null;
  readonly trouble: Trouble;
  readonly #steps: SceneStep[] = [];

  constructor(setting: Pick<LogDraft, 'quorums' | 'leader' | 'ending' | 'trouble'>, rng: Rng) {
    ({ quorums: this.quorums, leader: this.leader, ending: this.ending, trouble: this.trouble } = setting);
    this.rng = rng;
    const write: SceneStep = { kind: 'free', nodes: [this.leader], request: 'write' };
    // A node that does not cut off a torn record loses all later ones at its next restart.
    const mayTear = this.trouble === 'witnesses-restart' && this.ending === 'power' && this.quorums.nodes.length > 1;
    if (mayTear && this.has(policy.tornFirst))
      this.#steps.push(write, { kind: 'power', nodes: this.othersThan(this.leader), tears: true }, write);
    else if (this.has(policy.firstWrite)) this.#steps.push(write);
  }

  /** Ends the scene with reads while no message is held. Replicas that have applied different commands show only if each is asked. */
  endWithReadsAt(...nodes: Nodes): Scene {
    const asked = nodes.filter((node, place) => this.quorums.frontNodes.includes(node) && node !== nodes[place - 1]);
    return { leader: this.leader, steps: [...this.#steps, { kind: 'free', nodes: asked, request: 'read' }] };
  }

  /** The nodes that have led in this scene. They may still think that they do, and then start no election. */
  get leaders(): Nodes {
    return [
      this.leader,
      ...this.#steps.flatMap((step) => (step.kind === 'turn' && step.request === 'lead' ? step.node : [])),
    ];
  }

  has(share: number): boolean {
    return this.rng.fraction() < share;
  }

  /** The other nodes, in a drawn order. */
  othersThan(...nodes: Nodes): Nodes {
    return this.rng.shuffled(without(this.quorums.nodes, nodes));
  }

  /** The first node of these lists that serves clients, or else any that does. */
  proposerIn(...lists: readonly Nodes[]): string {
    const { frontNodes } = this.quorums;
    return joined(...lists).find((node) => frontNodes.includes(node)) ?? this.rng.pick(frontNodes);
  }

  /** The nodes that `senders` need for a quorum. They come from the `preferred` lists as far as possible, and in their order. */
  quorum(path: 'leader-change' | 'classic' | 'fast', senders: Nodes, ...preferred: readonly Nodes[]): Nodes {
    const { quorums } = this;
    const order = joined(...preferred, this.othersThan()).filter((node) => quorums.isAcceptor(node));
    // Where proposers do not vote, a quorum needs one of them, even before the plot has chosen it.
    const proposers = quorums.nodes.filter((node) => !quorums.isAcceptor(node));
    return minimalQuorum(quorums, path, { senders: joined(senders, proposers), order });
  }

  /** The nodes become candidates, and their messages wait. So they can win within a moment, while the old leader still thinks that it leads. */
  cutOff(...nodes: Nodes): void {
    this.#steps.push({ kind: 'cut-off', nodes });
  }

  /** The same, but it lasts only until those of `until` have sent something. Without any, it adds no step. */
  cutOffUntil(nodes: Nodes, until: Nodes): void {
    if (until.length > 0) this.#steps.push({ kind: 'cut-off', nodes, until });
  }

  /** The other nodes go on without these for a few election timeouts. */
  wait(missing: Nodes): void {
    for (let turn = 0; turn < policy.delayTimeouts && missing.length > 0; turn += 1) this.cutOff(...missing);
  }

  /** Elects a node that was cut off or alone. */
  lead(node: string, wave: Wave, stops = false): void {
    this.#steps.push({ kind: 'turn', node, request: 'lead', waves: [wave], ...(stops && { stops }) });
  }

  /** The others are paused until this node has tried a higher round than they will. */
  alone(node: string): void {
    this.#steps.push({ kind: 'alone', nodes: [node] });
  }

  /** Elects any node, after its timeout. */
  elect(node: string, promisers: Nodes): void {
    this.alone(node);
    this.lead(node, { to: promisers });
  }

  turn(node: string, request: Turn['request'], waves: readonly Wave[], more: Pick<Turn, 'via' | 'stops'> = {}): void {
    // With few proposers, one node has several parts.
    const toOthers = waves.map((wave) => ({ ...wave, to: without(wave.to, [node]) }));
    this.#steps.push({ kind: 'turn', node, request, waves: toOthers, ...more });
  }

  /** The messages of a node reach these nodes at once, and it hears no answer. */
  tell(node: string, request: SceneRequest | 'resume', nodes: Nodes): void {
    const unheard = without(nodes, [node]);
    this.turn(node, request, [{ to: [], ...(unheard.length > 0 && { unheard }) }], { stops: true });
  }

  /** One whole round trip, whatever the node sends meanwhile. A leader that hears a fast quorum in it may open a fast round. */
  exchange(node: string, others: Nodes): void {
    this.tell(node, 'resume', others);
    for (const other of others) this.tell(other, 'resume', [node]);
  }

  restart(nodes: Nodes): void {
    if (this.ending !== null && nodes.length > 0) this.#steps.push({ kind: this.ending, nodes });
  }

  /** The held messages from and to these nodes are lost, because the nodes are killed. They keep all that they have written. */
  breakConnections(nodes: Nodes): void {
    if (this.ending !== null && nodes.length > 0) this.#steps.push({ kind: 'kill', nodes });
  }

  /** The last turn reaches one node too few. So its sender asks the others again and again, and their datagrams arrive twice. */
  leaveOneShort(): void {
    const turn = this.#steps.at(-1);
    if (turn?.kind !== 'turn') return;
    const waves = turn.waves.map(({ to }) => ({ to: to.slice(0, -1), twice: true }));
    this.#steps.splice(-1, 1, { ...turn, waves, stops: false });
  }

  /** These nodes lose their power as soon as they have answered in the last turn. */
  failAtAnswer(nodes: Nodes): void {
    const turn = this.#steps.at(-1);
    if (turn?.kind !== 'turn') return;
    const waves = turn.waves.map((wave) => {
      const failing = wave.to.filter((node) => nodes.includes(node));
      return failing.length === 0 ? wave : { ...wave, failing };
    });
    this.#steps.splice(-1, 1, { ...turn, waves });
  }
}
