import type { WindowFacts } from './run-facts.ts';

/**
 * The time from which a report shows a fault. Most faults work from their injection, and their proof may take seconds. A crash at a system
 * call is only armed then, so it begins with its proof.
 */
export function windowStartMs({
  kind,
  startMs,
  injectedMs,
}: Pick<WindowFacts, 'kind' | 'startMs' | 'injectedMs'>): number {
  return kind === 'crash' ? startMs : injectedMs;
}
