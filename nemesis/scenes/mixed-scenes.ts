import type { ActiveFault, Rng } from '#interfaces';
import { systemText } from '#quorums';
import { Deck } from '../deck.ts';
import { without } from '../grudge.ts';
import type { NamedQuorums } from '../quorum/named-quorums.ts';
import { type HandOverPlot, handOverUnderLeader, handOverWithoutLeader } from './hand-over-plots.ts';
import { LogDraft, type Nodes } from './log-draft.ts';
import { asksEveryNode, type MixedSettings, type MixedSide, mixedQuorums, otherSide } from './mixed-settings.ts';
import { type PlayedScene, type Scene, swappedScene } from './scene.ts';
import type { SceneStage } from './scene-stage.ts';

type Card = Pick<HandOverPlot, 'form' | 'loserPlace'>;

const loserPlaces = ['first', 'last', 'any'] as const;
const fastForms = {
  withLeader: ['leader', 'leader', 'via', 'follower', 'late', 'recovery', 'classic'],
  withoutLeader: ['follower', 'follower', 'classic'],
} as const;
const ofFollowers: readonly Card['form'][] = ['follower', 'late', 'recovery'];
const idle = { writesMin: 2, keptShare: 1 / 4 } as const;
/** The leader decides the direction, which saves restarts. It has to change its setting if one direction is so many scenes ahead. */
const leadMax = 3;
/** A restart may depose the leader, so that the parts have to be dealt again. */
const castingsMax = 4;
/** For restarted nodes to catch up, and for the leader to open a fast round. */
const settleMs = 800;

/** Draws the scenes of one window on nodes with two settings, and restarts each node that needs the other one. */
export class MixedScenes {
  readonly #stage: SceneStage;
  readonly #settings: MixedSettings;
  readonly #quorums: Readonly<Record<MixedSide, NamedQuorums>>;
  readonly #rng: Rng;
  /** The nodes that have the setting `to`. Healing gives each the first one back. */
  readonly #changed = new Map<string, ActiveFault>();
  /** By the setting that learns of the choice. */
  readonly #counts = { from: 0, to: 0 };
  readonly #followerWrites = { acknowledged: 0, open: 0 };
  readonly #decks: Partial<Record<MixedSide, Deck<Card>>> = {};

  constructor(stage: SceneStage, settings: MixedSettings, rng: Rng) {
    [this.#stage, this.#settings, this.#rng] = [stage, settings, rng];
    this.#quorums = mixedQuorums(stage.cluster.nodes, settings);
  }

  get texts(): Readonly<Record<MixedSide, string>> {
    return { from: systemText(this.#settings.from), to: systemText(this.#settings.to) };
  }

  /** The directions take turns. */
  draw(leader: string | null): Scene {
    const side = this.#nextSide(leader);
    const quorums = this.#quorums[side];
    const plot = {
      ...this.#nextCard(side, leader !== null),
      first: this.#castFor(side),
      second: this.#castFor(otherSide(side)),
      secondQuorums: this.#quorums[otherSide(side)],
    };
    const draft = new LogDraft(
      { quorums, leader: leader ?? plot.first[0] ?? '', ending: null, trouble: 'none' },
      this.#rng,
    );
    const { scene, first, second } = (leader === null ? handOverWithoutLeader : handOverUnderLeader)(plot, draft);
    const [kept, changed] = side === 'from' ? [first, second] : [second, first];
    this.#counts[side] += 1;
    return { ...scene, changed: [...new Set([...without([...this.#changed.keys()], kept), ...changed])] };
  }

  /**
   * Gives each node the setting that the scene asks for, and returns the scene with its true leader and the nodes that really have
   * changed. Null: there is no leader.
   */
  async prepared(wanted: Scene, findLeader: () => Promise<string | null>): Promise<Scene | null> {
    const { members } = this.#settings;
    let scene = wanted;
    for (let casting = 0; ; casting += 1) {
      if (wanted.leader !== undefined) {
        const leader = await findLeader();
        if (leader === null) return null;
        scene = swappedScene(wanted, wanted.leader, leader);
      }
      const { leader = '', changed = [] } = scene;
      const wrong = members.filter((node) => changed.includes(node) !== this.#changed.has(node));
      if (wrong.length === 0 || casting === castingsMax) return { ...scene, changed: [...this.#changed.keys()] };
      // Any node may be elected when the leader restarts, so they all get its setting first.
      const alike = members.filter((node) => this.#changed.has(node) === this.#changed.has(leader));
      for (const node of wrong.includes(leader) ? [...without(alike, [leader]), leader] : wrong)
        await this.#switch(node);
      await this.#stage.sleep(settleMs);
    }
  }

  /** Learns whether a follower acknowledges a fast write without the leader. */
  note({ scene: { leader, steps }, steps: seen }: PlayedScene): void {
    const place = steps.findLastIndex((step) => step.kind === 'turn' && step.request === 'write');
    const write = steps[place];
    if (
      write?.kind !== 'turn' ||
      write.node === leader ||
      write.stops !== true ||
      !seen[place]?.waves?.[0]?.heard.length
    )
      return;
    this.#followerWrites[seen[place].outcome === 'ok' ? 'acknowledged' : 'open'] += 1;
  }

  /** If only the leader counts votes, the forms without it put nothing at stake, so most of them give way. Otherwise they get more. */
  #nextCard(side: MixedSide, hasLeader: boolean): Card {
    const card = this.#deckOf(side, hasLeader).deal();
    if (!hasLeader || card.form === 'classic') return card;
    const { acknowledged, open } = this.#followerWrites;
    const isOfFollower = ofFollowers.includes(card.form);
    if (acknowledged === 0)
      return isOfFollower && open >= idle.writesMin && this.#rng.fraction() >= idle.keptShare
        ? { ...card, form: 'via' }
        : card;
    const isAlwaysAsked = asksEveryNode(this.#quorums[otherSide(side)]);
    if (card.form === 'via') return { ...card, form: 'recovery' };
    if (card.form === 'follower' && isAlwaysAsked) return { ...card, form: 'late' };
    if (isOfFollower || this.#rng.fraction() < 1 / 2) return card;
    return { ...card, form: isAlwaysAsked ? 'late' : 'recovery' };
  }

  #deckOf(side: MixedSide, hasLeader: boolean): Deck<Card> {
    const forms = this.#quorums[side].has('fast')
      ? fastForms[hasLeader ? 'withLeader' : 'withoutLeader']
      : ['classic' as const];
    const cards = forms.flatMap((form) => loserPlaces.map((loserPlace) => ({ form, loserPlace })));
    return (this.#decks[side] ??= new Deck<Card>(cards, this.#rng.fork(side)));
  }

  #nextSide(leader: string | null): MixedSide {
    const { from, to } = this.#counts;
    if (leader === null || Math.abs(from - to) >= leadMax) return from <= to ? 'from' : 'to';
    return this.#changed.has(leader) ? 'to' : 'from';
  }

  /** The nodes that can have a setting, and first those that have it already. */
  #castFor(side: MixedSide): Nodes {
    const nodes = this.#rng.shuffled(side === 'to' ? this.#settings.members : this.#stage.cluster.nodes);
    return [true, false].flatMap((has) =>
      nodes.filter((node) => (this.#changed.has(node) === (side === 'to')) === has),
    );
  }

  async #switch(node: string): Promise<void> {
    const { addFault, signal } = this.#stage;
    const { from, to, members } = this.#settings;
    const active = this.#changed.get(node);
    this.#changed.delete(node);
    if (active !== undefined) return active.heal(signal);
    const fault = { kind: 'quorums', text: systemText(to), from, to, during: null } as const;
    this.#changed.set(node, await addFault({ ...fault, only: { node, members } }));
  }
}
