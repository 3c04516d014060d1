import type { RunCosts } from '#interfaces';
import { MS } from '../linux.ts';
import type { World } from '../world.ts';
import { CostTable } from './cost-table.ts';

/** Takes the counts of all nodes at the end of each step. It sets no timer and draws no number, so the run does not depend on it. */
export class Costs {
  readonly #world: World;
  readonly #table: CostTable;
  #nextNs = Number.POSITIVE_INFINITY;
  #finished: RunCosts | null = null;

  constructor(world: World) {
    this.#world = world;
    this.#table = new CostTable(world.request.nodes.length, 0);
  }

  /** Forgets what the nodes have done before. */
  beginHistory(): void {
    for (const { costs } of this.#world.nodes) costs.take();
    this.#planStep();
  }

  /** Call it between turns. */
  endDueSteps(): void {
    while (this.#world.agenda.nowNs >= this.#nextNs) this.#endStep();
  }

  /** Only the first call counts. It comes before the last stop of the nodes, during which the slowest would dial the others. Null: the history has not begun. */
  finish(): RunCosts | null {
    if (!Number.isFinite(this.#nextNs)) return this.#finished;
    this.endDueSteps();
    this.#endStep();
    [this.#nextNs, this.#finished] = [Number.POSITIVE_INFINITY, this.#table.costs];
    return this.#finished;
  }

  #endStep(): void {
    this.#table.endStep(this.#world.nodes.flatMap(({ costs }) => costs.take()));
    this.#planStep();
  }

  #planStep(): void {
    this.#nextNs = this.#world.beganNs + this.#table.nextMs * MS;
  }
}
