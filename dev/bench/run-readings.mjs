// Counts the operations of `npm run bench -- run`, in the controller or in a server that it has started.

import { appendFileSync, readFileSync } from 'node:fs';

/** Reading the clocks is slow, so it is done for one in this many operations. */
const step = 500;
const path = process.env.BENCH_READINGS;

let operations = 0;

/** `controller`: its process id. A server gets no time to exit, so each reading is written at once. */
export function countOperation(controller) {
  operations += 1;
  if (operations % step !== 0 || path === undefined) return;
  const fields = readFileSync(`/proc/${controller}/stat`, 'utf8').split(') ').at(-1).split(' ');
  const reading = { operations, wallMs: performance.now(), cpuMs: 10 * (Number(fields[11]) + Number(fields[12])) };
  appendFileSync(path, `${JSON.stringify(reading)}\n`);
}
