import { parseArgs } from 'node:util';
import { hunt, type SimLoad, type SimLoadProgress, simulateLoad, situations } from '#cluster-node/simulator';
import { durationMs, SystemClock, textTableRow, wholeNumber } from '#foundation';

// `npm run bench -- sim`: measures how fast simulated clusters run, and whether memory use grows with simulated time.

const usage = `Usage: npm run bench -- sim [--seconds NUMBER] [--rate NUMBER] [--seed NUMBER] [--oracles on|off]
       npm run bench -- sim --hunt SEEDS [--seed NUMBER]
  --seconds NUMBER  simulated seconds (default: 240); 3600 also prints memory use after each tenth
  --rate NUMBER     operations per simulated second (default: 200)
  --seed NUMBER     seed of the run (default: 1)
  --oracles on|off  with or without oracles (default: both, one after the other)
  --hunt SEEDS      instead: seeds of a default hunt per CPU second, such as 2000
Example: npm run bench -- sim --seconds 60 --oracles on`;

const columns = [
  'oracles',
  'simulated s',
  'events',
  'per event µs',
  'events/s',
  'simulated s/s',
  'answered',
  'heap MB',
  'journals MB',
];
const widths = [7, 11, 8, 12, 8, 13, 8, 7, 11];

/** Share of the time that is not measured: code is compiled, and the nodes elect a leader. */
const warmUpPart = 0.25;
/** Number of table rows for a short and for a long run. */
const rows = 4;
const rowsOfLong = 10;
const longSeconds = 600;

/**
 * `cpuMs` is the processor time of the thread up to this row. `nextMs` is the same after memory was measured, which takes time as
 * well.
 */
type Row = SimLoadProgress & Readonly<{ cpuMs: number; nextMs: number; heapMb: number; otherMb: number }>;

try {
  await main();
} catch (error) {
  console.error(error instanceof RangeError || error instanceof TypeError ? error.message : error);
  process.exitCode = error instanceof RangeError || error instanceof TypeError ? 254 : 255;
}

async function main(): Promise<void> {
  const { values } = parseArgs({
    options: {
      seconds: { type: 'string', default: '240' },
      rate: { type: 'string', default: '200' },
      seed: { type: 'string', default: '1' },
      oracles: { type: 'string' },
      hunt: { type: 'string' },
      help: { type: 'boolean' },
    },
  });
  if (values.help === true) return console.log(usage);
  const load = {
    seconds: Math.round(durationMs('--seconds', values.seconds, { bare: 'seconds', minMs: 1000 }) / 1000),
    operationsPerSecond: wholeNumber('--rate', values.rate, 1, Number.MAX_SAFE_INTEGER),
    seed: wholeNumber('--seed', values.seed, 1, Number.MAX_SAFE_INTEGER),
  };
  if (values.hunt !== undefined) return measureHunt(load.seed, wholeNumber('--hunt', values.hunt, 1, 1e9));
  console.log(
    [
      `Five nodes (3/3/4), ${load.operationsPerSecond} writes per simulated second, one fault every five seconds, on one thread. An event is a`,
      'delivered message, a timer, a finished sync or a client step; each uses the real codecs, runtime and journal.',
      'heap: in runs of 600 s or more, measured after a garbage collection; journals: memory of buffers, mostly packed journals.',
      '',
      textTableRow(widths, columns),
    ].join('\n'),
  );
  for (const oracles of values.oracles === undefined ? ['on', 'off'] : [values.oracles]) {
    if (oracles !== 'on' && oracles !== 'off') throw new RangeError(`--oracles takes on or off, not ${oracles}.`);
    measure({ ...load, oracles: oracles === 'on' });
  }
}

/** Counts the processor time of all threads, also that for loading and compiling. */
async function measureHunt(firstSeed: number, seeds: number): Promise<void> {
  const before = process.cpuUsage();
  const { ended, events, coverage, failures } = await hunt({
    source: { kind: 'drawn', options: {} },
    firstSeed,
    seeds,
    timeLimitMs: null,
    seedLimitMs: 60_000,
    workers: 1,
    continues: true,
    clock: new SystemClock(),
    stop: new AbortController().signal,
    observe: () => {},
  });
  const { user, system } = process.cpuUsage(before);
  const seconds = (user + system) / 1e6;
  console.log(`${ended} seeds in ${seconds.toFixed(1)} CPU seconds, ${failures.length} failed`);
  console.log(`${(ended / seconds).toFixed(1)} seeds and ${Math.round(events / seconds)} events per CPU second`);
  console.log(`${coverage.size} of ${Object.keys(situations).length} situations`);
}

function measure(load: SimLoad): void {
  let before: Row | null = null;
  simulateLoad(load, (progress) => {
    const { simulatedSeconds } = progress;
    const isLong = load.seconds >= longSeconds;
    const part = Math.ceil(load.seconds / (isLong ? rowsOfLong : rows));
    const isWarm = simulatedSeconds >= (isLong ? part : load.seconds * warmUpPart);
    if (!isWarm || (before !== null && simulatedSeconds % part !== 0 && simulatedSeconds !== load.seconds)) return;
    const row = rowOf(progress, isLong);
    if (before !== null) console.log(lineOf(load, before, row));
    before = row;
  });
}

/** A forced garbage collection also discards compiled code, so only long runs do it. */
function rowOf(progress: SimLoadProgress, isLong: boolean): Row {
  const cpuMs = threadMs();
  if (isLong) globalThis.gc?.();
  const { heapUsed, arrayBuffers } = process.memoryUsage();
  return { ...progress, cpuMs, nextMs: threadMs(), heapMb: heapUsed / 2 ** 20, otherMb: arrayBuffers / 2 ** 20 };
}

function threadMs(): number {
  const { user, system } = process.threadCpuUsage();
  return (user + system) / 1_000;
}

/** Rates are per second of the thread's processor time, so that the load of the machine does not matter. */
function lineOf({ oracles }: SimLoad, before: Row, row: Row): string {
  const { simulatedSeconds, events, answered, cpuMs, heapMb, otherMb } = row;
  const spentMs = cpuMs - before.nextMs;
  const happened = events - before.events;
  return textTableRow(widths, [
    oracles ? 'on' : 'off',
    simulatedSeconds,
    happened,
    ((spentMs * 1_000) / happened).toFixed(2),
    Math.round((happened / spentMs) * 1_000),
    (((simulatedSeconds - before.simulatedSeconds) / spentMs) * 1_000).toFixed(1),
    answered,
    heapMb.toFixed(0),
    otherMb.toFixed(1),
  ]);
}
