import { counted, seededRng } from '#foundation';
import type { ProbeResult } from '#interfaces';
import { Deck } from '../deck.ts';
import type { NamedQuorums } from '../quorum/named-quorums.ts';
import { testedRules } from '../rules/tested-rules.ts';
import { ElectionScenes } from './election-scenes.ts';
import { MixedScenes } from './mixed-scenes.ts';
import { type PlayedScene, type Scene, type SceneDraws, swappedScene } from './scene.ts';
import { SceneBudget } from './scene-budget.ts';
import { drawSceneOfKind, narrowedKind, type SceneKind, sceneKinds, troublesOf } from './scene-kinds.ts';
import { ScenePlayer } from './scene-player.ts';
import { type SceneParts, SceneStage } from './scene-stage.ts';

/** `isDecided`: the run is invalid already. */
export type SeriesParts = SceneParts &
  Readonly<{ quorums: NamedQuorums; hasLeader: boolean; isDecided: () => boolean }>;

const tripSamples = 32;
/** The time for the operations that the workload still has open. */
const quietMsMax = 3_000;
/** On real nodes, a window begins no further scene after this time. */
const realWindowMsMax = 30_000;

/** Draws and plays the scenes of a run, and learns from each how the nodes work. */
export class SceneSeries {
  /** Whether further scenes would add nothing, because the run is invalid. */
  isOver = false;
  readonly #parts: SeriesParts;
  readonly #stage: SceneStage;
  readonly #player: ScenePlayer;
  readonly #tripsSeen: number[] = [];
  /** It goes on from window to window. */
  #budget: SceneBudget | null = null;
  #elections: ElectionScenes | null = null;
  #hasDatagrams = false;

  constructor(parts: SeriesParts) {
    this.#parts = parts;
    this.#stage = new SceneStage(parts);
    this.#player = new ScenePlayer(this.#stage, parts.quorums, parts);
  }

  /** Plays the scenes of a window. They took effect if a node has gone on after the answers that a wave let through. */
  async play(draws: SceneDraws, record: (played: PlayedScene) => void): Promise<ProbeResult> {
    const { clients, quorums, hasLeader, isDecided } = this.#parts;
    const rng = seededRng(draws.seed);
    const troubles = new Deck(troublesOf(draws), rng.fork('troubles'));
    const hasAllKinds = draws.troubles === undefined;
    const budget = hasAllKinds
      ? (this.#budget ??= new SceneBudget(sceneKinds(draws, this.#parts), rng.fork('kinds')))
      : null;
    const elections = hasAllKinds ? (this.#elections ??= new ElectionScenes(quorums)) : null;
    const mixed = draws.mixed && new MixedScenes(this.#stage, draws.mixed, rng.fork('mixed'));
    const draw = (leader: string | null, listed: Scene | undefined): Readonly<{ scene: Scene; kind?: SceneKind }> => {
      const given = listed ?? mixed?.draw(leader) ?? elections?.next(leader, draws, rng);
      if (given) return { scene: given };
      const kind = budget === null ? { trouble: troubles.deal() } : narrowedKind(budget.next(), draws, quorums, rng);
      return { kind, scene: drawSceneOfKind(kind, draws, { quorums, leader, tripsSeen: this.#tripsSeen }, rng) };
    };
    let [count, steered] = [0, 0];
    const endMs = this.#parts.isRealTime === true ? this.#stage.nowMs + realWindowMsMax : Infinity;
    try {
      clients.begin();
      await this.#stage.until(() => clients.openCount() === 0, quietMsMax);
      for (; count < draws.count && !this.isOver && this.#stage.nowMs < endMs; count += 1) {
        const leader = hasLeader ? await this.#player.leader() : null;
        if (hasLeader && leader === null) break;
        const { scene, kind } = draw(leader, draws.listed?.[count % draws.listed.length]);
        const cast = leader === null ? scene : swappedScene(scene, scene.leader ?? leader, leader);
        const prepared = mixed === undefined ? cast : await mixed.prepared(cast, () => this.#player.leader());
        if (prepared === null) break;
        const played = await this.#player.play(prepared);
        this.#learn(played);
        elections?.note(played);
        mixed?.note(played);
        if (kind !== undefined) budget?.note(kind, testedRules(played, quorums, this.#hasDatagrams, elections?.habits));
        if (played.steps.some(({ waves = [] }) => waves.some(({ heard, goesOn }) => goesOn && heard.length > 0)))
          steered += 1;
        this.isOver = (played.isViolated && draws.goesOn !== true) || isDecided();
        record({ ...played, ...(mixed && { quorums: mixed.texts }) });
      }
    } finally {
      clients.end();
    }
    const evidence = `in ${steered} of ${counted(count, 'message schedule')}, a node waited for held messages and went on when they arrived`;
    return { effective: steered > 0, healed: true, evidence };
  }

  #learn({ scene, steps }: PlayedScene): void {
    this.#hasDatagrams ||= steps.some(({ waves = [] }) => waves.some(({ copies }) => copies !== undefined));
    for (const [place, step] of scene.steps.entries()) {
      const last = steps[place]?.outcome === 'ok' ? steps[place].waves?.at(-1) : undefined;
      if (
        step.kind !== 'turn' ||
        step.request !== 'write' ||
        (step.waves.length === 1 && this.#parts.quorums.has('fast')) ||
        last === undefined
      )
        continue;
      if (this.#tripsSeen.push(last.trip) > tripSamples) this.#tripsSeen.shift();
    }
  }
}
