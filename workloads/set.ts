import type { Generator } from '#ports';
import { opFor } from './generator/each.ts';
import { onNodes } from './generator/on-nodes.ts';
import { onObjects } from './generator/on-objects.ts';
import { untilOk } from './generator/until-ok.ts';

const finalAttemptsMax = 1000;

/** Jepsen's set: every operation adds a unique element. The generator never ends. */
export function setOps(): Generator {
  return addFrom(1);
}

/** Several sets with keys, with concurrent adds and reads. The generator never ends. */
export function keyedSetOps(): Generator {
  return onObjects({ type: 'set', inUse: 3, opsEach: 300 }, (number, rng) =>
    rng.fraction() < 0.7 ? { f: 'add', value: number } : { f: 'read', value: null },
  );
}

/** A read of all elements through every node, repeated until it succeeds. The caller limits the time. */
export function setFinalReads(nodes: readonly string[]): Generator {
  return untilOk(finalAttemptsMax, onNodes(nodes, [{ f: 'read', value: null, final: true }]));
}

function addFrom(element: number): Generator {
  const generator: Generator = {
    next(context) {
      const op = opFor({ f: 'add', value: element }, context);
      if (op === null) return { kind: 'pending', untilNs: null, generator };
      return { kind: 'op', op, generator: addFrom(element + 1) };
    },
    update: () => generator,
  };
  return generator;
}
