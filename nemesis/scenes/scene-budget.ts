import type { Rng } from '#interfaces';
import { Deck } from '../deck.ts';
import type { SceneKind } from './scene-kinds.ts';
import { scenePolicy as policy } from './scene-policy.ts';

/** `hits`: for each rule, how many of the plays have tested it. */
type KindRecord = Readonly<{ kind: SceneKind; hits: Map<string, number> }> & { plays: number };

/**
 * Chooses the kind of each scene of a run. All kinds are dealt in turn. After the first round, every second scene is spent on the rule with
 * the least evidence instead, and gets a kind that has tested that rule on these nodes.
 */
export class SceneBudget {
  readonly #deck: Deck<SceneKind>;
  readonly #rng: Rng;
  readonly #records = new Map<string, KindRecord>();
  /** For each rule that a scene has tested, the number of such scenes, and of those that were spent on it in vain. */
  readonly #spent = new Map<string, number>();
  #wanted: string | null = null;
  #firstRoundLeft: number;

  constructor(kinds: readonly SceneKind[], rng: Rng) {
    this.#deck = new Deck(kinds, rng);
    this.#rng = rng;
    this.#firstRoundLeft = kinds.length;
  }

  next(): SceneKind {
    const [least] = [...this.#spent]
      .filter(([, count]) => count < policy.scenesForRule)
      .toSorted(([, one], [, other]) => one - other);
    this.#wanted = this.#firstRoundLeft-- <= 0 && this.#wanted === null ? (least?.[0] ?? null) : null;
    return this.#wanted === null ? this.#deck.deal() : this.#kindFor(this.#wanted);
  }

  /** Takes the rules that the scene of the last `next` has tested. */
  note(kind: SceneKind, rules: readonly string[]): void {
    const key = JSON.stringify(kind);
    const record = this.#records.get(key) ?? { kind, hits: new Map<string, number>(), plays: 0 };
    this.#records.set(key, record);
    record.plays += 1;
    for (const rule of rules) record.hits.set(rule, (record.hits.get(rule) ?? 0) + 1);
    for (const rule of rules) this.#spent.set(rule, (this.#spent.get(rule) ?? 0) + 1);
    const wanted = this.#wanted;
    if (wanted !== null && !rules.includes(wanted))
      this.#spent.set(wanted, (this.#spent.get(wanted) ?? 0) + policy.sceneInVain);
  }

  /** The kinds that test a rule most reliably are drawn most often. */
  #kindFor(rule: string): SceneKind {
    const weighted = [...this.#records.values()].flatMap(({ kind, hits, plays }) =>
      Array<SceneKind>(Math.ceil((10 * ((hits.get(rule) ?? 0) / (plays + 1))) ** 2)).fill(kind),
    );
    return this.#rng.pick(weighted);
  }
}
