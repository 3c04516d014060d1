import { plantForeignEvent, plantMissedEvent, plantRepeatedEvent } from '#checker';
import { catchUp } from './generator/catch-up.ts';
import { publishAndWatch } from './generator/publish-and-watch.ts';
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
  ending: catchUp,
  check: { model: 'watch' },
  plantings: {
    'missed event': plantMissedEvent,
    'repeated event': plantRepeatedEvent,
    'foreign event': plantForeignEvent,
  },
  writeOf: (value) => ({ f: 'publish', value }),
};
