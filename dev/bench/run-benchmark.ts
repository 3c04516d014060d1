import { join } from 'node:path';
import { execa } from 'execa';
import { fileTextOrNull, textTableRow } from '#foundation';
import { optionArguments } from './cluster.ts';
import { count, optionValues, positive } from './options.ts';
import { temporaryDirectory } from './temporary-directory.ts';

/** The settings of `npm run bench -- run`. `against`: another checkout; empty: none. */
export type RunBenchOptions = Readonly<{ seconds: number; clients: number; repetitions: number; against: string }>;

/** The operations so far, a wall clock, and the CPU time of the controller. `run-readings.mjs` writes them. */
export type Reading = Readonly<{ operations: number; wallMs: number; cpuMs: number }>;

const root = join(import.meta.dirname, '../..');
const systems = { memory: 'idle-system.mjs', HTTP: 'http-system.yaml' } as const;
/** The start and the check of a run get this much time. */
const marginMs = 300_000;
const widths = [16, 10, 12, 14];

/**
 * Runs the whole command `ballotproof run` as fast as it can, with clients that do nothing and with those of HTTP. Prints one row for each run.
 * @throws BenchUsageError; Error unless each run is valid
 */
export async function benchmarkRun(args: readonly string[], print: (line: string) => void): Promise<void> {
  const { seconds, clients, repetitions, against } = parseRunBenchOptions(args);
  print(`"ballotproof run register --rate max" on processes, for ${seconds} s and with ${clients} clients.`);
  print('CPU µs: of the controller with all its threads, while clients work.\n');
  print(textTableRow(widths, ['clients', 'operations', 'per second', 'CPU µs per op']));
  const checkouts = against === '' ? [root] : [root, against];
  for (const [name, file] of Object.entries(systems))
    for (let seed = 1; seed <= repetitions; seed += 1)
      for (const checkout of checkouts) {
        using directory = temporaryDirectory();
        const path = join(directory.path, 'readings.jsonl');
        const options = optionArguments({
          system: join(import.meta.dirname, file),
          environment: 'process',
          nemesis: 'none',
          rate: 'max',
          concurrency: clients,
          'time-limit': seconds,
          seed,
          store: directory.path,
        });
        await execa(process.execPath, [join(checkout, 'bin/ballotproof.mjs'), 'run', 'register', ...options], {
          env: { BENCH_READINGS: path },
          timeout: seconds * 1_000 + marginMs,
        });
        const readings = (fileTextOrNull(path)?.match(/.+/g) ?? []).map((line): Reading => JSON.parse(line));
        print(runLine(checkout === root ? name : `${name}, other`, readings));
      }
}

/** @throws BenchUsageError */
function parseRunBenchOptions(argv: readonly string[]): RunBenchOptions {
  const values = optionValues(argv, { seconds: '10', clients: '10', repetitions: '3', against: '' });
  return {
    seconds: positive('seconds', values.seconds),
    clients: count('clients', values.clients),
    repetitions: count('repetitions', values.repetitions),
    against: values.against,
  };
}

/** The rates between the first and the last reading. */
export function runLine(name: string, readings: readonly Reading[]): string {
  const [first, last] = [readings[0], readings.at(-1)];
  if (first === undefined || last === undefined || first === last)
    return `${name}: too few operations; raise --seconds`;
  const operations = last.operations - first.operations;
  return textTableRow(widths, [
    name,
    last.operations,
    Math.round((operations * 1_000) / (last.wallMs - first.wallMs)),
    Math.round(((last.cpuMs - first.cpuMs) * 1_000) / operations),
  ]);
}
