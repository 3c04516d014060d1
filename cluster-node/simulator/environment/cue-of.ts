import type { SimEvent } from '../cluster/sim-event.ts';

type Cue = Readonly<{ kind: 'start' | 'exit' | 'sync' | 'leader-line'; node: number }>;

/** What a fault of `--when` can wait for in an event of the simulator; null: nothing. Pure. */
export function cueOf(event: SimEvent): Cue | null {
  if (event.kind === 'started') return { kind: 'start', node: event.node };
  if (event.kind === 'crashed') return { kind: 'exit', node: event.node };
  if (event.kind === 'stepped')
    return event.effects.some(({ kind }) => kind === 'persist') ? { kind: 'sync', node: event.node } : null;
  const isElected = event.kind === 'trace' && event.trace.kind === 'round' && event.trace.what === 'led';
  return isElected ? { kind: 'leader-line', node: event.node } : null;
}
