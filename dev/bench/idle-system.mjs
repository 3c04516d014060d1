// A definition for `npm run bench -- run`. Its nodes sleep, and its clients answer from memory, so a run measures only the harness.

import { setImmediate as nextTurn } from 'node:timers/promises';
import { DefiniteFailure, defineSystem } from 'ballotproof/system';
import { countOperation } from './run-readings.mjs';

const registers = new Map();
const mismatch = new DefiniteFailure('mismatch');

export default defineSystem({
  nodes: 3,
  process: () => 'exec sleep 4000',
  ready: async () => true,
  prepare: async () => registers.clear(),
  workloads: {
    register: () => ({
      async perform(f, value, key) {
        // Like an answer from a socket, this one arrives in a later turn of the event loop.
        await nextTurn();
        countOperation(process.pid);
        const current = registers.get(key) ?? null;
        if (f === 'read') return current;
        if (f === 'cas' && current !== value[0]) throw mismatch;
        registers.set(key, f === 'cas' ? value[1] : value);
        return value;
      },
    }),
  },
});
