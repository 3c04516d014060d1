import type { PromisedTime } from '#interfaces';
import type { CheckFinding } from './check-findings.ts';
import type { MeasuredTime } from './measured-times.ts';

/** In seconds. `stated`: null without the key. `proposed`: null if nothing was measured, or the stated time is enough. */
export type ProposedTime = Readonly<Record<'measured' | 'stated' | 'proposed', number | null>>;

/** One sample says little, and hunts have harsher faults. The least time leaves room for several elections on a busy machine. */
export const margin = { factor: 3, stepSeconds: 5, leastSeconds: 15 } as const;

const words = {
  failoverSeconds: {
    seen: 'failover: the longest gap between writes was',
    missed: 'failover: the others took no write',
  },
  recoverySeconds: { seen: 'recovery: all nodes served again', missed: 'recovery: not all nodes served again' },
} as const;

/** Compares a measured time with that of the definition. `event`: the one from which the time counts. */
export function proposedTime(
  { key, isStated, ms: promisedMs }: PromisedTime,
  { ms, watchedMs, stoppedMs }: MeasuredTime,
  event: string,
): readonly [ProposedTime, CheckFinding] {
  const stated = isStated ? promisedMs / 1000 : null;
  const allowed = isStated ? `"${key}" allows ${stated} s` : '';
  if (ms === null) {
    const seen =
      stoppedMs === undefined
        ? `${words[key].missed} within ${Math.round(watchedMs / 1000)} s after ${event}`
        : `failover: the others stopped taking writes ${(stoppedMs / 1000).toFixed(1)} s after ${event}, and took none for ${Math.round((watchedMs - stoppedMs) / 1000)} s`;
    const text = `${seen}, so no time is proposed. ${allowed}`;
    return [
      { measured: null, stated, proposed: null },
      { kind: isStated ? 'problem' : 'unseen', text: text.trim() },
    ];
  }
  const measured = Math.ceil(ms / 100) / 10;
  const isMissed = stated !== null && stated < measured;
  const { factor, stepSeconds, leastSeconds } = margin;
  const safe = Math.max(leastSeconds, Math.ceil((factor * measured) / stepSeconds) * stepSeconds);
  const text = `${words[key].seen} ${measured} s after ${event}${isStated ? `, ${isMissed ? 'but' : 'and'} ${allowed}` : ''}`;
  return [
    { measured, stated, proposed: isStated && !isMissed ? null : safe },
    { kind: isMissed ? 'problem' : 'ok', text },
  ];
}
