import { availableParallelism } from 'node:os';
import { wholeNumber } from './option-values.ts';

const workersMax = 256;

/** The value of `--workers`, or one thread for each core. @throws UsageError */
export function askedWorkers(text: string | undefined): number {
  return text === undefined ? availableParallelism() : wholeNumber('--workers', text, 1, workersMax);
}
