import type { Case } from './cases.ts';

/** `number` counts the turns, and `missingPrograms` are those that this machine lacks. */
export type Turn = Readonly<{ number: number; leftSeconds: number; missingPrograms: readonly string[] }>;

/** `chosen` is in the order in which the cases run, one at a time. Each other case has a reason. */
export type TurnChoice = Readonly<{ chosen: readonly Case[]; leftOut: ReadonlyMap<Case, string> }>;

/** The other tests of CI never leave more time than this. */
const caseSecondsMax = 900;
const dayMs = 86_400_000;

/**
 * Goes once around the ring of the cases that CI may run, and takes each that still fits. The start depends only on the number of the
 * turn. So each of N cases has the first claim on the time once in N turns, however that time varies.
 */
export function chooseTurn(all: readonly Case[], { number, leftSeconds, missingPrograms }: Turn): TurnChoice {
  const ring = all.filter((one) => whyNever(one) === null);
  // A step of several cases makes the next turn run other ones. A prime that does not divide the ring reaches all of them.
  const step = [5, 7, 11].find((prime) => ring.length % prime !== 0) ?? 1;
  const start = (number * step) % ring.length;
  const chosen: Case[] = [];
  const leftOut = new Map<Case, string>();
  let freeSeconds = leftSeconds;
  for (const one of new Set([...ring.slice(start), ...ring, ...all])) {
    const missing = one.programs?.filter((program) => missingPrograms.includes(program)) ?? [];
    const obstacles = [whyNever(one) ?? [], missing.map((program) => `This machine lacks ${program}`)].flat();
    if (obstacles.length > 0) leftOut.set(one, obstacles.join('. '));
    else if (one.seconds > leftSeconds) leftOut.set(one, 'Waiting for a turn with more time');
    else if (one.seconds > freeSeconds) leftOut.set(one, 'Waiting for another turn');
    else {
      chosen.push(one);
      freeSeconds -= one.seconds;
    }
  }
  return { chosen, leftOut };
}

/** The number of the turn of a day, such as `2027-01-31`; null: there is no such day since 1970. */
export function turnOfDay(day: string): number | null {
  const timeMs = Date.parse(`${day}T00:00:00Z`);
  return timeMs >= 0 && new Date(timeMs).toISOString().slice(0, 10) === day ? timeMs / dayMs : null;
}

function whyNever({ seconds, dependsOn }: Case): string | null {
  if (seconds > caseSecondsMax) return `Never, because no turn has more than ${caseSecondsMax} s`;
  return dependsOn === undefined ? null : `Never, because the result depends on ${dependsOn}`;
}
