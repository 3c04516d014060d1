// The definition for `npm run bench -- run`. Its nodes sleep, and its clients answer from memory, so a run measures only the harness.

import { writeFileSync } from 'node:fs';
import { setImmediate as nextTurn } from 'node:timers/promises';
import { DefiniteFailure, defineSystem } from 'ballotproof/system';

const registers = new Map();
const mismatch = new DefiniteFailure('mismatch');

export default defineSystem({
  nodes: 3,
  process: () => 'exec sleep 4000',
  ready: async () => true,
  workloads: {
    register: () => ({
      async perform(f, value, key) {
        // Like an answer from a socket, this one arrives in a later turn of the event loop.
        await nextTurn();
        count();
        const current = registers.get(key) ?? null;
        if (f === 'read') return current;
        if (f === 'cas' && current !== value[0]) throw mismatch;
        registers.set(key, f === 'cas' ? value[1] : value);
        return value;
      },
    }),
  },
});

let operations = 0;
let first = null;
let last = null;

/** Reading the clocks is slow, so it is done for one in a thousand operations. */
function count() {
  if (operations % 1000 === 0) last = reading();
  first ??= last;
  operations += 1;
}

function reading() {
  const { user, system } = process.cpuUsage();
  return { operations, wallMs: performance.now(), cpuMs: (user + system) / 1000 };
}

process.once('exit', () => {
  const path = process.env.BENCH_READINGS;
  if (path !== undefined && first !== null) writeFileSync(path, JSON.stringify({ first, last, end: reading() }));
});
