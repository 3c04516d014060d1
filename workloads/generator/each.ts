import type { Generator, GeneratorContext, PlannedOp } from '#ports';

/** An op without a process and a time. */
export type Intent = Pick<PlannedOp, 'f' | 'value'> & Partial<Pick<PlannedOp, 'key' | 'node' | 'final' | 'rules'>>;

/** The op for `intent` at the current time, on a random free process. null: no process is free. */
export function opFor(intent: Intent, context: GeneratorContext): PlannedOp | null {
  if (context.free.length === 0) return null;
  return { ...intent, process: context.rng.pick(context.free), atNs: context.nowNs };
}

/** Issues each intent once, in order, as soon as a process is free. */
export function each(intents: readonly Intent[]): Generator {
  const [first, ...rest] = intents;
  const generator: Generator = {
    next(context) {
      if (first === undefined) return { kind: 'done' };
      const op = opFor(first, context);
      return op === null ? { kind: 'pending', untilNs: null, generator } : { kind: 'op', op, generator: each(rest) };
    },
    update: () => generator,
  };
  return generator;
}
