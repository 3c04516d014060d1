import { existsSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { BenchUsageError, count, parsed, positive } from '../options.ts';
import { commandOf, type HuntLimit } from './measure-hunt.ts';
import { bugNames, noBug } from './planted-store.ts';

export type BugsOptions = Readonly<{
  bugs: readonly string[];
  /** Paths of definitions, or names of bundled systems. */
  systems: readonly string[];
  checkouts: readonly string[];
  limit: HuntLimit;
  seeds: readonly number[];
  /** The options that every hunt gets. */
  huntArgs: readonly string[];
}>;

/** @throws BenchUsageError */
export function parseBugsOptions(args: readonly string[]): BugsOptions {
  const { values, positionals } = parsed({
    args: [...args],
    allowPositionals: true,
    options: {
      system: { type: 'string', multiple: true, default: [] },
      set: { type: 'string', multiple: true, default: [] },
      checkout: { type: 'string', multiple: true, default: [join(import.meta.dirname, '../../..')] },
      workload: { type: 'string' },
      'time-limit': { type: 'string' },
      'cpu-limit': { type: 'string' },
      seed: { type: 'string', default: '1' },
      workers: { type: 'string', default: '1' },
      explain: { type: 'boolean', default: false },
    },
  });
  const names = bugNames();
  const unknown = positionals.find((name) => name !== noBug && !names.includes(name));
  if (unknown !== undefined)
    throw new BenchUsageError(`bugs: there is no bug "${unknown}"; choose from ${names.join(', ')} and ${noBug}.`);
  const missing = values.checkout.find((checkout) => !existsSync(commandOf(checkout)));
  if (missing !== undefined) throw new BenchUsageError(`--checkout ${missing} is not a checkout of Ballotproof.`);
  return {
    bugs: positionals.length + values.system.length > 0 ? positionals : names,
    systems: values.system,
    checkouts: values.checkout.map((checkout) => resolve(checkout)),
    limit: limitOf(values['time-limit'], values['cpu-limit']),
    seeds: values.seed.split(',').map((seed) => count('seed', seed)),
    huntArgs: [
      `--workers=${count('workers', values.workers)}`,
      ...values.set.map((setting) => `--set=${setting}`),
      ...(values.workload === undefined ? [] : [`--workload=${values.workload}`]),
      ...(values.explain ? [] : ['--no-explain']),
    ],
  };
}

function limitOf(wall: string | undefined, cpu: string | undefined): HuntLimit {
  if (cpu === undefined) return { clock: 'wall', seconds: positive('time-limit', wall ?? '3m') };
  if (wall !== undefined) throw new BenchUsageError('--time-limit and --cpu-limit cannot be combined.');
  return { clock: 'cpu', seconds: positive('cpu-limit', cpu) };
}
