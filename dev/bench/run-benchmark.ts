import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { execa } from 'execa';
import { textTableRow } from '#foundation';
import { optionArguments } from './cluster.ts';
import { count, optionValues, positive } from './options.ts';
import { temporaryDirectory } from './temporary-directory.ts';

/** The settings of `npm run bench -- run`. */
export type RunBenchOptions = Readonly<{ seconds: number; clients: number; repetitions: number }>;

/** The operations so far, and the wall and processor time of the command since its start. */
type Reading = Readonly<{ operations: number; wallMs: number; cpuMs: number }>;

/** Readings at the first operation, near the last one, and at the end of the command. `idle-system.mjs` writes them. */
export type RunReadings = Readonly<{ first: Reading; last: Reading; end: Reading }>;

const root = join(import.meta.dirname, '../..');
/** The start and the check of a run get this much time. */
const marginMs = 300_000;
const widths = [10, 12, 14, 9, 21];

/**
 * Runs the whole command `ballotproof run` with clients that do nothing, as fast as it can.
 * @throws Error unless the run is valid
 */
export async function benchmarkRun(
  { seconds, clients, repetitions }: RunBenchOptions,
  report: (readings: RunReadings) => void,
): Promise<void> {
  const program = join(root, 'bin/ballotproof.mjs');
  await execa(process.execPath, [program, '--version'], { timeout: marginMs }); // makes the bundles
  for (let seed = 1; seed <= repetitions; seed += 1) {
    using directory = temporaryDirectory();
    const path = join(directory.path, 'readings.json');
    const options = {
      system: join(import.meta.dirname, 'idle-system.mjs'),
      environment: 'process',
      nemesis: 'none',
      rate: 'max',
      concurrency: clients,
      'time-limit': seconds,
      seed,
      store: directory.path,
    };
    await execa(process.execPath, [program, 'run', 'register', ...optionArguments(options)], {
      env: { BENCH_READINGS: path },
      timeout: seconds * 1_000 + marginMs,
    });
    report(JSON.parse(readFileSync(path, 'utf8')));
  }
}

/** Parses the arguments of `npm run bench -- run`. @throws BenchUsageError */
export function parseRunBenchOptions(argv: readonly string[]): RunBenchOptions {
  const values = optionValues(argv, { seconds: '4', clients: '10', repetitions: '3' });
  return {
    seconds: positive('seconds', values.seconds),
    clients: count('clients', values.clients),
    repetitions: count('repetitions', values.repetitions),
  };
}

export function runHeading({ seconds, clients }: RunBenchOptions): readonly string[] {
  return [
    `"ballotproof run register --rate max" for ${seconds} s after its warm-up, with ${clients} clients that answer from memory. One row per run.`,
    'per second, CPU µs: while clients work. The last two columns cover the whole command, with its start, check and report.',
    '',
    textTableRow(widths, ['operations', 'per second', 'CPU µs per op', 'command s', 'command CPU µs per op']),
  ];
}

export function runLine({ first, last, end }: RunReadings): string {
  const operations = last.operations - first.operations;
  return textTableRow(widths, [
    end.operations,
    Math.round((operations * 1_000) / (last.wallMs - first.wallMs)),
    (((last.cpuMs - first.cpuMs) * 1_000) / operations).toFixed(1),
    (end.wallMs / 1_000).toFixed(1),
    ((end.cpuMs * 1_000) / end.operations).toFixed(1),
  ]);
}
