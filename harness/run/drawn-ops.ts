import type { Op } from '#checker';
import type { Generator, GeneratorContext, Next, PlannedOp } from '#interfaces';

/** The generator of a workload with its current state, so that a later phase of the run can go on with it. */
export class DrawnOps implements Generator {
  #generator: Generator;
  readonly #isAllowed: (op: PlannedOp) => boolean;

  /** Operations that are not allowed are left out. */
  constructor(generator: Generator, isAllowed: (op: PlannedOp) => boolean) {
    this.#generator = generator;
    this.#isAllowed = isAllowed;
  }

  next(context: GeneratorContext): Next {
    for (;;) {
      const next = this.#generator.next(context);
      if (next.kind === 'done') return next;
      if (next.kind === 'op' && next.op.atNs > context.nowNs)
        return { kind: 'pending', untilNs: next.op.atNs, generator: this };
      this.#generator = next.generator;
      if (next.kind === 'pending' || this.#isAllowed(next.op)) return { ...next, generator: this };
    }
  }

  update(event: Op, context: GeneratorContext): Generator {
    this.#generator = this.#generator.update(event, context);
    return this;
  }
}
