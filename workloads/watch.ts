import { type Operation, plantForeignEvent, plantMissedEvent, plantRepeatedEvent, pollOf } from '#checker';
import { catchUp } from './generator/catch-up.ts';
import { publishAndWatch } from './generator/publish-and-watch.ts';
import type { ShownWrite } from './kept-state.ts';
import { read, updateAndReturn } from './operation-rules.ts';
import type { Workload } from './workload.ts';

/**
 * Some clients publish unique values, and the others subscribe. Each `watch` names the last revision that its subscriber received, so a
 * client can keep a stream open between operations, and resume it after any error.
 */
export const watch: Workload = {
  name: 'watch',
  description: 'subscribers that must receive every change once and in order',
  operations: { publish: updateAndReturn, watch: read },
  generator: ({ nodes }) => publishAndWatch(nodes),
  hasReads: true,
  shownWrites: shownChanges,
  ending: catchUp,
  check: { model: 'watch' },
  plantings: {
    'missed event': plantMissedEvent,
    'repeated event': plantRepeatedEvent,
    'foreign event': plantForeignEvent,
  },
  writeOf: (value) => ({ f: 'publish', value }),
};

/** The changes that subscribers have received. Each counts as a key. */
function shownChanges(operations: readonly Operation[]): readonly ShownWrite[] {
  const publishes = new Map<unknown, Operation>(
    operations.filter(({ f }) => f === 'publish').map((one) => [one.input, one]),
  );
  return operations.flatMap((read) =>
    (pollOf(read.input, read.output)?.changes ?? []).flatMap(([revision, value]) => {
      const write = publishes.get(value);
      return write === undefined ? [] : { key: String(revision), write, read };
    }),
  );
}
