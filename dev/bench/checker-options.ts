import { durationIn } from '#foundation';
import type { CheckerBenchOptions } from './checker-benchmark.ts';
import { BenchUsageError, parsed, positive, wholeNumber } from './options.ts';

/** Parses the arguments of `npm run bench -- checker`. @throws BenchUsageError */
export function parseCheckerBenchOptions(argv: readonly string[]): CheckerBenchOptions {
  const { values } = parsed({
    args: [...argv],
    options: {
      only: { type: 'string', default: '' },
      seed: { type: 'string', default: '1' },
      repetitions: { type: 'string', default: '5' },
      limit: { type: 'string' },
      'plain-limit': { type: 'string', default: '2' },
      peer: { type: 'string', multiple: true },
    },
  });
  const peers = values.peer ?? [];
  if (peers.some((peer) => peer.trim() === '')) throw new BenchUsageError('--peer needs a command.');
  return {
    only: values.only,
    seed: wholeNumber('seed', values.seed, 0),
    repetitions: wholeNumber('repetitions', values.repetitions, 1),
    limitSeconds: positive('limit', values.limit ?? (peers.length === 0 ? '20' : '60')),
    plainSeconds: durationIn(values['plain-limit'], 1000) === 0 ? 0 : positive('plain-limit', values['plain-limit']),
    peers,
  };
}
