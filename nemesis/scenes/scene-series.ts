import { counted, seededRng } from '#foundation';
import type { ProbeResult, Rng } from '#interfaces';
import { Deck } from '../deck.ts';
import type { NamedQuorums } from '../quorum/named-quorums.ts';
import { drawScene } from './draw-scene.ts';
import { type PlayedScene, type Scene, swappedScene } from './scene.ts';
import { ScenePlayer } from './scene-player.ts';
import { scenePolicy, type Trouble } from './scene-policy.ts';
import { type SceneParts, SceneStage } from './scene-stage.ts';

/** The scenes of one window. Plain data. */
export type SceneDraws = Readonly<{
  seed: number;
  count: number;
  /** The harshest way in which a node may end. Null: the nodes keep no data, and are not restarted. */
  ending: 'kill' | 'power' | null;
  /** The troubles that are drawn, and whether all scenes or none aim at fast rounds. Absent: as the policy says. */
  troubles?: readonly Trouble[];
  isFast?: boolean;
  /** These are played by turns, in place of drawn ones. */
  listed?: readonly Scene[];
  /** Whether further scenes follow one with a wrong answer (default: false). */
  goesOn?: boolean;
}>;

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

  constructor(parts: SeriesParts) {
    this.#parts = parts;
    this.#stage = new SceneStage(parts);
    this.#player = new ScenePlayer(this.#stage, parts.quorums);
  }

  /** Plays the scenes of a window. They took effect if a node has gone on after the answers that a wave let through. */
  async play(draws: SceneDraws, record: (played: PlayedScene) => void): Promise<ProbeResult> {
    const { clients, hasLeader, isDecided } = this.#parts;
    const rng = seededRng(draws.seed);
    const troubles = new Deck(troublesOf(draws), rng.fork('troubles'));
    let [count, steered] = [0, 0];
    const endMs = this.#parts.isRealTime === true ? this.#stage.nowMs + realWindowMsMax : Infinity;
    try {
      clients.begin();
      await this.#stage.until(() => clients.openCount() === 0, quietMsMax);
      for (; count < draws.count && !this.isOver && this.#stage.nowMs < endMs; count += 1) {
        const leader = hasLeader ? await this.#player.leader() : null;
        if (hasLeader && leader === null) break;
        const scene =
          draws.listed?.[count % draws.listed.length] ?? this.#draw(draws, { leader, trouble: troubles.deal() }, rng);
        const played = await this.#player.play(
          leader === null ? scene : swappedScene(scene, scene.leader ?? leader, leader),
        );
        this.#learn(played);
        if (played.steps.some(({ waves = [] }) => waves.some(({ heard, goesOn }) => goesOn && heard.length > 0)))
          steered += 1;
        this.isOver = (played.isViolated && draws.goesOn !== true) || isDecided();
        record(played);
      }
    } finally {
      clients.end();
    }
    const evidence = `in ${steered} of ${counted(count, 'scene')}, a node waited for held messages and went on when they arrived`;
    return { effective: steered > 0, healed: true, evidence };
  }

  #draw(draws: SceneDraws, given: Readonly<{ leader: string | null; trouble: Trouble }>, rng: Rng): Scene {
    const { quorums } = this.#parts;
    const ending = draws.ending === 'power' && rng.fraction() < scenePolicy.power ? 'power' : 'kill';
    const isFast =
      quorums.has('fast') &&
      (draws.isFast ?? (given.trouble !== 'proposer-restarts' && rng.fraction() < scenePolicy.fast));
    return drawScene({ ...given, quorums, ending, isFast, tripsSeen: this.#tripsSeen }, rng);
  }

  #learn({ scene, steps }: PlayedScene): void {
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

function troublesOf({ troubles, ending }: SceneDraws): readonly Trouble[] {
  const isPossible = (trouble: Trouble): boolean =>
    trouble === 'power-at-answer' ? ending === 'power' : ending !== null || !trouble.includes('restart');
  const all = Object.keys(scenePolicy.troubles) as readonly Trouble[];
  return (troubles ?? all)
    .filter(isPossible)
    .flatMap((trouble) => Array<Trouble>(scenePolicy.troubles[trouble]).fill(trouble));
}
