import { existsSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { BenchUsageError, count, parsed, positive } from '../options.ts';
import { type BugCase, bugCases } from './bug-cases.ts';
import { commandOf, type HuntLimit } from './measure-hunt.ts';
import { bugNames } from './planted-store.ts';
import { readScore } from './score-file.ts';

export type BugsOptions = Readonly<{
  cases: readonly BugCase[];
  /** The use of the committed score. With one, a number of runs replaces `limit`. */
  scoring: 'compare' | 'renew' | null;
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
  const { values, positionals, tokens } = parsed({
    args: [...args],
    allowPositionals: true,
    tokens: true,
    options: {
      score: { type: 'boolean', default: false },
      renew: { type: 'boolean', default: false },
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
  const scoring = values.renew ? 'renew' : values.score ? 'compare' : null;
  if (scoring !== null && tokens.filter(({ kind }) => kind === 'option').length > 1)
    throw new BenchUsageError(`--${values.renew ? 'renew' : 'score'} cannot be combined with other options.`);
  const scored = scoring === null ? null : Object.keys(readScore());
  const words = positionals.length + values.system.length > 0 ? positionals : (scored ?? bugNames());
  const missing = values.checkout.find((checkout) => !existsSync(commandOf(checkout)));
  if (missing !== undefined) throw new BenchUsageError(`--checkout ${missing} is not a checkout of Ballotproof.`);
  return {
    cases: casesNamed(words, scored),
    scoring,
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

/** With `scored`, the name of a group selects only those of its cases. @throws BenchUsageError */
function casesNamed(words: readonly string[], scored: readonly string[] | null): readonly BugCase[] {
  const all = bugCases();
  const names = [...all.map(({ name }) => name), ...new Set(all.map(({ group }) => group))];
  const unknown = words.find((word) => !names.includes(word));
  if (unknown !== undefined)
    throw new BenchUsageError(`bugs: there is no case "${unknown}"; choose from ${names.join(', ')}.`);
  return all.filter(
    ({ name, group }) => words.includes(name) || (words.includes(group) && (scored?.includes(name) ?? true)),
  );
}

function limitOf(wall: string | undefined, cpu: string | undefined): HuntLimit {
  if (cpu === undefined) return { clock: 'wall', seconds: positive('time-limit', wall ?? '3m') };
  if (wall !== undefined) throw new BenchUsageError('--time-limit and --cpu-limit cannot be combined.');
  return { clock: 'cpu', seconds: positive('cpu-limit', cpu) };
}
