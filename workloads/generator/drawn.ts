import type { Op } from '#checker';
import type { Generator, Rng } from '#interfaces';
import type { Intent } from './intent.ts';

/** How the ops of a generator follow from its state. */
export type Drawing<State> = Readonly<{
  /** The next op, and the state after it. */
  draw(state: State, rng: Rng): readonly [Intent, State];
  /** The state after a line of the history (default: the same). */
  update?(state: State, event: Op): State;
}>;

/** Ops for any free process. Each op has its own random stream, so that it does not depend on which processes were free before. Never ends. */
export function drawn<State>(state: State, drawing: Drawing<State>, opsIssued: number = 0): Generator {
  const generator: Generator = {
    next(context) {
      if (context.free.length === 0) return { kind: 'pending', untilNs: null, generator };
      const [intent, next] = drawing.draw(state, context.rng.fork(`op ${opsIssued}`));
      const op = { ...intent, process: context.rng.pick(context.free), atNs: context.nowNs };
      return { kind: 'op', op, generator: drawn(next, drawing, opsIssued + 1) };
    },
    update(event) {
      const next = drawing.update === undefined ? state : drawing.update(state, event);
      return next === state ? generator : drawn(next, drawing, opsIssued);
    },
  };
  return generator;
}

/** Ops that depend only on their number, from 0. Never ends. */
export function numbered(draw: (number: number, rng: Rng) => Intent): Generator {
  return drawn(0, { draw: (number, rng) => [draw(number, rng), number + 1] });
}
