/** The stages of a start, in order. */
export type StartStage = 'image' | 'process' | 'port' | 'readiness' | 'first operation';

/** The sentence that every failed start has. `requests`: the last ones, as they were filled in, with their answers. */
export function failedStage(stage: StartStage, requests: readonly string[] = []): string {
  const sent = requests.length === 0 ? '' : ` Last sent: ${requests.join('; ')}.`;
  return `The start failed at the stage "${stage}".${sent}`;
}
