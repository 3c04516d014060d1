import type { Effort } from '../effort.ts';

/** Expected distances between pairs of vertices. A short one is known more exactly than a long one, so it pulls harder. */
export class Springs {
  readonly #from: Int32Array;
  readonly #to: Int32Array;
  readonly #length: Float32Array;
  readonly #stiffness: Float32Array;
  readonly #effort: Effort;
  #size = 0;

  constructor(sizeMax: number, effort: Effort) {
    effort.reserve(16 * sizeMax);
    this.#from = new Int32Array(sizeMax);
    this.#to = new Int32Array(sizeMax);
    this.#length = new Float32Array(sizeMax);
    this.#stiffness = new Float32Array(sizeMax);
    this.#effort = effort;
  }

  /** `to` comes about `length` after `from`, give or take `spread`. */
  add(from: number, to: number, length: number, spread: number): void {
    const spring = this.#size++;
    this.#from[spring] = from;
    this.#to[spring] = to;
    this.#length[spring] = length;
    this.#stiffness[spring] = 1 / spread ** 2;
  }

  /** Moves `time` towards the least squares, by conjugate gradients with a diagonal preconditioner. Each round is linear. @throws LimitReached */
  relax(time: Float64Array, rounds: number): void {
    const count = time.length;
    const force = new Float64Array(count);
    const mass = new Float64Array(count).fill(Number.EPSILON);
    for (let spring = 0; spring < this.#size; spring++) {
      const from = this.#from[spring] ?? 0;
      const to = this.#to[spring] ?? 0;
      const stiffness = this.#stiffness[spring] ?? 0;
      const pull = stiffness * ((time[to] ?? 0) - (time[from] ?? 0) - (this.#length[spring] ?? 0));
      force[from] = (force[from] ?? 0) + pull;
      force[to] = (force[to] ?? 0) - pull;
      mass[from] = (mass[from] ?? 0) + stiffness;
      mass[to] = (mass[to] ?? 0) + stiffness;
    }
    const direction = new Float64Array(count);
    const response = new Float64Array(count);
    let tension = advance(time, force, mass, direction, response, 0);
    for (let round = 0, before = Number.POSITIVE_INFINITY; round < rounds && tension > tensionMin * count; round++) {
      this.#effort.spend(this.#size >> 1);
      turn(direction, force, mass, tension / before);
      const resistance = this.#respond(direction, response);
      if (resistance <= 0) return;
      before = tension;
      tension = advance(time, force, mass, direction, response, tension / resistance);
    }
  }

  /** Fills in the forces against a move in `direction`, and returns their work. */
  #respond(direction: Float64Array, response: Float64Array): number {
    const [froms, tos, stiffness, size] = [this.#from, this.#to, this.#stiffness, this.#size];
    let work = 0;
    response.fill(0);
    for (let spring = 0; spring < size; spring++) {
      const from = froms[spring] ?? 0;
      const to = tos[spring] ?? 0;
      const stretch = (direction[to] ?? 0) - (direction[from] ?? 0);
      const pull = (stiffness[spring] ?? 0) * stretch;
      response[to] = (response[to] ?? 0) + pull;
      response[from] = (response[from] ?? 0) - pull;
      work += pull * stretch;
    }
    return work;
  }
}

/** Below this tension for each vertex, further rounds change little. */
const tensionMin = 1e-5;

function turn(direction: Float64Array, force: Float64Array, mass: Float64Array, kept: number): void {
  for (let vertex = 0; vertex < direction.length; vertex++)
    direction[vertex] = (force[vertex] ?? 0) / (mass[vertex] ?? 1) + kept * (direction[vertex] ?? 0);
}

/** Returns the tension that is left. */
function advance(
  time: Float64Array,
  force: Float64Array,
  mass: Float64Array,
  direction: Float64Array,
  response: Float64Array,
  distance: number,
): number {
  let tension = 0;
  for (let vertex = 0; vertex < time.length; vertex++) {
    time[vertex] = (time[vertex] ?? 0) + distance * (direction[vertex] ?? 0);
    const left = (force[vertex] ?? 0) - distance * (response[vertex] ?? 0);
    force[vertex] = left;
    tension += (left * left) / (mass[vertex] ?? 1);
  }
  return tension;
}
