import type { Op } from '#checker';
import type { Generator, GeneratorContext } from '#interfaces';
import { nextSubscriber, type Subscriber, subscriberAfter, watchOf } from './subscribers.ts';

/**
 * `home`: the node that it returns to; null: it goes from node to node. `answers` and `errors` count since it came to its node.
 * `checkpoint`: the revision that it goes back to at its next move; null: it resumes where it is.
 */
type Moving = Subscriber &
  Readonly<{ home: string | null; answers: number; errors: number; checkpoint: number | null }>;

type State = Readonly<{
  nodes: readonly string[];
  subscribers: readonly Moving[];
  /** Whether there are too few publishers for each node to have one. */
  rotates: boolean;
  published: number;
  /** Whether the latest op was a `watch`. Publishers then go first, so that they also get their turn at a low rate. */
  hasWatched: boolean;
}>;

/** A subscriber goes to the next node after this many errors in a row. */
const errorsMax = 10;
/** A subscriber that is not at its home leaves after this many answers. */
const answersAway = 40;

/**
 * Half of the processes subscribe, but at most one more than there are nodes; the others publish 1, 2, 3 and so on. If there are enough
 * subscribers, one stays at each node for as long as it answers, because some bugs need an old stream. Any other subscriber keeps
 * changing its node, which tests resuming. Every second time it goes back, as a consumer does after a restart, so that a node has to
 * send older changes from its store. Never ends.
 */
export function publishAndWatch(nodes: readonly string[]): Generator {
  const unstarted: Generator = {
    next: (context) => generatorOf(firstState(nodes, context)).next(context),
    update: () => unstarted,
  };
  return unstarted;
}

/** All processes are idle before the first op. */
function firstState(nodes: readonly string[], { free }: GeneratorContext): State {
  const count = Math.min(nodes.length + 1, Math.floor(free.length / 2));
  const subscribers = free.slice(0, count).map((process, place) => {
    const home = count < nodes.length ? null : (nodes[place] ?? null);
    const node = nodes[place % nodes.length] ?? '';
    return { process, home, node, after: 0, dueNs: 0, answers: 0, errors: 0, checkpoint: null };
  });
  return { nodes, subscribers, rotates: free.length - count < nodes.length, published: 0, hasWatched: false };
}

function generatorOf(state: State): Generator {
  const { nodes, subscribers, rotates, published, hasWatched } = state;
  const generator: Generator = {
    next(context) {
      const { nowNs, free, rng } = context;
      const publishers = free.filter((process) => subscribers.every((each) => each.process !== process));
      const subscriber = nextSubscriber(subscribers, context);
      if (subscriber !== undefined && subscriber.dueNs <= nowNs && !(hasWatched && publishers.length > 0))
        return { kind: 'op', op: watchOf(subscriber, nowNs), generator: generatorOf({ ...state, hasWatched: true }) };
      if (publishers.length === 0) return { kind: 'pending', untilNs: subscriber?.dueNs ?? null, generator };
      const op = { f: 'publish', value: published + 1, process: rng.pick(publishers), atNs: nowNs };
      return {
        kind: 'op',
        op: rotates ? { ...op, node: rng.pick(nodes) } : op,
        generator: generatorOf({ ...state, published: published + 1, hasWatched: false }),
      };
    },
    update(event) {
      if (event.f !== 'watch') return generator;
      const updated = subscribers.map((each) => (each.process === event.process ? moved(each, event, nodes) : each));
      return generatorOf({ ...state, subscribers: updated });
    },
  };
  return generator;
}

function moved(before: Moving, event: Op, nodes: readonly string[]): Moving {
  const subscriber = { ...before, ...subscriberAfter(before, event) };
  if (event.type === 'invoke') return subscriber;
  const { node, home } = subscriber;
  const [answers, errors] = event.type === 'ok' ? [before.answers + 1, 0] : [before.answers, before.errors + 1];
  const next = nodes[(nodes.indexOf(node) + 1) % nodes.length] ?? node;
  if (errors >= errorsMax) return { ...subscriber, node: next, answers: 0, errors: 0 };
  if (answers < answersAway || node === home) return { ...subscriber, answers, errors };
  const arrived = { ...subscriber, node: home ?? next, answers: 0, errors: 0 };
  if (home !== null) return arrived;
  const { after, checkpoint } = subscriber;
  return checkpoint === null ? { ...arrived, checkpoint: after } : { ...arrived, after: checkpoint, checkpoint: null };
}
