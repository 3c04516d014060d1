import { UsageError, VersionUnavailable } from './operating-error.ts';

/** The stages of a start, in order. */
export type StartStage = 'image' | 'process' | 'port' | 'readiness' | 'first operation';

/** The sentence that every failed start has. `requests`: the last ones, as they were filled in, with their answers. */
export function failedStage(stage: StartStage, requests: readonly string[] = []): string {
  const sent = requests.length === 0 ? '' : ` Last sent: ${requests.join('; ')}.`;
  return `The start failed at the stage "${stage}".${sent}`;
}

/** Rethrows the error of a build or a pull, with its stage if the user can correct it. */
export function failAtImage(error: unknown): never {
  if (error instanceof VersionUnavailable) throw error; // its message is also the reason for skipping a test
  const stage = failedStage('image');
  // The message may end with a command to copy.
  if (error instanceof UsageError && !error.message.includes(stage))
    error.message = `${stage} ${error.message.replace(/^the(re)? /, (word) => `T${word.slice(1)}`)}`;
  throw error;
}
