import { countIn, durationIn } from '#foundation';
import type { CheckerBenchOptions } from './checker-benchmark.ts';
import { BenchUsageError, optionValues, positive } from './options.ts';

/** Parses the arguments of `npm run bench -- checker`. @throws BenchUsageError */
export function parseCheckerBenchOptions(argv: readonly string[]): CheckerBenchOptions {
  const values = optionValues(argv, { only: '', seed: '1', repetitions: '5', limit: '20', 'plain-limit': '2' });
  return {
    only: values.only,
    seed: wholeNumber('seed', values.seed, 0),
    repetitions: wholeNumber('repetitions', values.repetitions, 1),
    limitSeconds: positive('limit', values.limit),
    plainSeconds: durationIn(values['plain-limit'], 1000) === 0 ? 0 : positive('plain-limit', values['plain-limit']),
  };
}

function wholeNumber(option: string, text: string, least: number): number {
  const value = countIn(text) ?? Number.NaN;
  if (Number.isSafeInteger(value) && value >= least) return value;
  throw new BenchUsageError(`--${option} ${text} is not a whole number of at least ${least}.`);
}
