import { unnoticedText } from '#nemesis';
import type { RunFacts, Successes, WindowFacts } from './run-facts.ts';

/** An election alone may fill a shorter window. */
const demandingWindowMs = 3000;

export function hasOnlyIdleCuts({ waives = [], windows }: RunFacts): boolean {
  return waives.includes('busy-links') && windows.length > 0 && windows.every(({ outcome }) => outcome === 'idle');
}

export function isEffective({ outcome }: WindowFacts): boolean {
  return outcome === 'effective';
}

/** The fault of the window that has missed because no node looked, as with a wrong clock. Undefined: there is none. */
export function unnoticedIn({ outcome, names }: WindowFacts): string | undefined {
  return outcome === 'effective' || outcome === 'failed'
    ? undefined
    : names.find((name) => unnoticedText(name) !== undefined);
}

/** `counts`: whether another window of the same kind was effective. */
export function idleWindows({ windows }: RunFacts, { counts }: Readonly<{ counts: boolean }>): readonly WindowFacts[] {
  const isProved = (kind: WindowFacts['kind']): boolean =>
    windows.some((other) => isEffective(other) && (other.kind === kind || other.kind === 'partition'));
  return windows
    .filter((window) => !isOfMachine(window) && unnoticedIn(window) === undefined)
    .filter(
      ({ outcome, kind, hitsCalls, repairs, actions }) =>
        outcome === 'idle' && hitsCalls !== true && (repairs ?? actions) === undefined && isProved(kind) === counts,
    );
}

/** Whether the fault hits the processes, the clock or the disk of a node. */
export function isOfMachine({ kind, repairs }: WindowFacts): boolean {
  return (
    ['power', 'kill', 'stop', 'recreate', 'pause', 'suspend', 'restart', 'starve', 'clock'].includes(kind) ||
    (kind === 'disk' && repairs === undefined)
  );
}

export function leavesQuorum(window: WindowFacts): boolean {
  return isEffective(window) && window.prediction === 'must';
}

/** Whether a quorum had the time to fail over within the window. */
export function isDemanding(window: WindowFacts, { times }: RunFacts): boolean {
  const statedMs = times?.failover.isStated === true ? times.failover.ms : 0;
  return leavesQuorum(window) && window.endMs - window.startMs >= Math.max(demandingWindowMs, statedMs);
}

/** Whether the next fault came before the stated time for the recovery was over. */
export function isRecoveryCut(window: WindowFacts, { times, windows }: RunFacts): boolean {
  const next = windows[windows.indexOf(window) + 1];
  return next !== undefined && times?.recovery.isStated === true && next.startMs - window.endMs < times.recovery.ms;
}

/** Whether the clients drew no read or no write after the heal of this window, and both succeeded after a later one. */
export function isShownLater(window: WindowFacts, { windows, hasReads }: RunFacts): boolean {
  const later = windows.slice(windows.indexOf(window) + 1);
  return window.isUntriedAfterHeal === true && later.some(({ afterHeal }) => isEach(afterHeal, hasReads));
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
