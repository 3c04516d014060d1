import type { Generator, Rng } from '#ports';
import { type Intent, opFor } from './each.ts';
import { skewed } from './skewed.ts';

export type ObjectOptions = Readonly<{
  /** The keys are this type and a number. */
  type: string;
  /** Number of objects in use at the same time. The first gets half of the ops, the next half of the rest, and so on. */
  inUse: number;
  /** Number of ops after which an object is replaced by a new one. Limits its state size and the checker's search space. */
  opsEach: number;
}>;

/**
 * Ops on a few objects at a time, so that some are contended and others live long. `draw` returns the next op of an object; `number`
 * counts the earlier ones. The generator never ends.
 */
export function onObjects(options: ObjectOptions, draw: (number: number, rng: Rng) => Omit<Intent, 'key'>): Generator {
  const objects = Array.from({ length: options.inUse }, (_, number) => ({ number, opsIssued: 0 }));
  return opsFrom({ options, draw, objects, begun: options.inUse, opsIssued: 0 });
}

type State = Readonly<{
  options: ObjectOptions;
  draw: Parameters<typeof onObjects>[1];
  objects: readonly Readonly<{ number: number; opsIssued: number }>[];
  begun: number;
  opsIssued: number;
}>;

function opsFrom(state: State): Generator {
  const generator: Generator = {
    next(context) {
      // Each op has its own random stream, so that it does not depend on which processes were free before.
      const rng = context.rng.fork(`op ${state.opsIssued}`);
      const place = skewed(state.objects.length, rng);
      const object = state.objects[place];
      if (object === undefined) return { kind: 'done' };
      const key = `${state.options.type}${object.number}`;
      const op = opFor({ ...state.draw(object.opsIssued, rng), key }, context);
      if (op === null) return { kind: 'pending', untilNs: null, generator };
      return { kind: 'op', op, generator: opsFrom(afterOp(state, place, object)) };
    },
    update: () => generator,
  };
  return generator;
}

function afterOp(state: State, place: number, { number, opsIssued }: State['objects'][number]): State {
  const isOver = opsIssued + 1 >= state.options.opsEach;
  const object = isOver ? { number: state.begun, opsIssued: 0 } : { number, opsIssued: opsIssued + 1 };
  return {
    ...state,
    objects: state.objects.with(place, object),
    begun: isOver ? state.begun + 1 : state.begun,
    opsIssued: state.opsIssued + 1,
  };
}
