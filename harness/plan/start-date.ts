// oxlint-disable eslint/no-restricted-globals -- `Date` only converts dates here, and reads no clock
import { UsageError } from '#foundation';

/** The time in which a certificate is valid, in milliseconds since 1970. */
export type Validity = Readonly<{ fromMs: number; toMs: number }>;

/** It is fixed, so that a seed gives the same run on every day. */
export const usualStartDate = '2027-01-01T00:00:00Z';

const hourMs = 3_600_000;
/** The clocks count nanoseconds since 1970 in 64 bits, and faults move them. */
const years = { min: 1971, max: 2200 } as const;

/** The date at which most of the certificates are valid, and stay so for some hours. That is the usual one if possible. */
export function startDateFor(certificates: readonly Validity[]): string {
  const hoursOf = ({ fromMs, toMs }: Validity, hours: number): number => Math.min(hours * hourMs, (toMs - fromMs) / 4);
  const validAt = (ms: number): number =>
    certificates.filter((one) => one.fromMs <= ms && ms + hoursOf(one, 6) <= one.toMs).length;
  const others = certificates
    .map((one) => Math.ceil((one.fromMs + hoursOf(one, 1)) / 1000) * 1000)
    .filter(isInRange)
    .toSorted((one, other) => other - one);
  return dateText(others.reduce((best, ms) => (validAt(ms) > validAt(best) ? ms : best), Date.parse(usualStartDate)));
}

/** The value of `--start-date`, with its time. @throws UsageError */
export function askedStartDate(text: string): string {
  const [, day, time = '00:00', seconds = ':00'] = /^(\d{4}-\d\d-\d\d)(?:T(\d\d:\d\d)(:\d\d)?Z?)?$/.exec(text) ?? [];
  const date = `${day}T${time}${seconds}Z`;
  const ms = Date.parse(date);
  if (isInRange(ms) && dateText(ms) === date) return date;
  throw new UsageError(
    `--start-date takes a date in UTC from ${years.min} to ${years.max}, such as 2027-03-01 or 2027-03-01T12:00:00Z, not "${text}".`,
  );
}

function isInRange(ms: number): boolean {
  return ms >= Date.UTC(years.min, 0) && ms < Date.UTC(years.max + 1, 0);
}

function dateText(ms: number): string {
  return new Date(ms).toISOString().replace('.000', '');
}
