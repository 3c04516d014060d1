import type { RunFacts, Successes, WindowFacts } from './run-facts.ts';

/** An election alone may fill a shorter window. */
export const demandingWindowMs = 3000;

export function hasOnlyIdleCuts({ waives = [], windows }: RunFacts): boolean {
  return waives.includes('busy-links') && windows.length > 0 && windows.every(({ outcome }) => outcome === 'idle');
}

export function isEffective({ outcome }: WindowFacts): boolean {
  return outcome === 'effective';
}

/** `counts`: whether another window of the same kind was effective. */
export function idleWindows({ windows }: RunFacts, { counts }: Readonly<{ counts: boolean }>): readonly WindowFacts[] {
  const isProved = (kind: WindowFacts['kind']): boolean =>
    windows.some((other) => isEffective(other) && (other.kind === kind || other.kind === 'partition'));
  return windows
    .filter((window) => !isOfMachine(window))
    .filter(
      ({ outcome, kind, hitsCalls, repairs, actions }) =>
        outcome === 'idle' && hitsCalls !== true && (repairs ?? actions) === undefined && isProved(kind) === counts,
    );
}

/** Whether the fault hits the processes, the clock or the disk of a node. */
export function isOfMachine({ kind, repairs }: WindowFacts): boolean {
  return (
    ['power', 'kill', 'stop', 'recreate', 'pause', 'restart', 'starve', 'clock'].includes(kind) ||
    (kind === 'disk' && repairs === undefined)
  );
}

export function leavesQuorum(window: WindowFacts): boolean {
  return isEffective(window) && window.prediction === 'must';
}

export function isDemanding(window: WindowFacts): boolean {
  return leavesQuorum(window) && window.endMs - window.startMs >= demandingWindowMs;
}

export function isNothing({ reads, writes, upkeep = 0 }: Successes): boolean {
  return reads + writes + upkeep === 0;
}

/** Whether each kind of operation that the clients issue succeeded at least once. */
export function isEach({ reads, writes }: Successes, hasReads: boolean): boolean {
  return writes > 0 && (reads > 0 || !hasReads);
}

export function windowName({ number, text }: WindowFacts): string {
  return `window ${number} (${text})`;
}
