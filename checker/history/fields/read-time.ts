import { dateTimePs } from '../../adapters/date-time.ts';
import { InexactNumber } from '../inexact-number.ts';

/** The same number of decimals as `dateTimePs` uses. */
const decimals = 12;
const one = 10n ** BigInt(decimals);

/** A decimal number of any length, or a date with a time, in units of 10^-12 and without rounding. Null: it is neither. */
export function exactTime(time: unknown): bigint | null {
  if (Number.isSafeInteger(time)) return BigInt(Number(time)) * one;
  const text = textOf(time);
  const [, sign = '', whole, fraction = '', exponent = '0'] =
    /^([+-]?)(\d+)(?:\.(\d*))?(?:[eE]([+-]?\d{1,3}))?$/.exec(text) ?? [];
  if (whole === undefined) return dateTimePs(text);
  const length = Math.max(0, whole.length + decimals + Number(exponent));
  const digits = BigInt(`0${(whole + fraction).padEnd(length, '0').slice(0, length)}`);
  return sign === '-' ? -digits : digits;
}

/** The time of an event as a number; nanoseconds for a date. Null if there is none: Jepsen then writes -1. */
export function eventTime(time: unknown): number | null {
  if (typeof time === 'number') return time >= 0 ? time : null;
  if (typeof time !== 'bigint' && typeof time !== 'string' && !(time instanceof InexactNumber)) return null;
  const text = textOf(time);
  if (/^\d/.test(text) && Number.isFinite(Number(text))) return Number(text);
  const date = dateTimePs(text);
  return date === null ? null : Number(date / 1000n);
}

/** Whether an end time stands for "never": nothing, the largest number of a type, or a time that was never set. */
export function isNever(end: unknown, start: bigint): boolean {
  if (end === undefined || end === null) return true;
  const text = textOf(end);
  return never.test(text) || (unset.test(text) && (exactTime(end) ?? start) < start);
}

const never =
  /^(?:|[+#]*inf(?:inity)?|never|2147483647|4294967295|9007199254740991|922337203685477\d{4}|1844674407370955\d{4}|9\.22337203685477\d*e\+?18|1\.79769\d*e\+?308|9999-12-31.*)$/i;
const unset = /^(?:0|-1|0001-01-01.*|1970-01-01[T ]00:00:00(?:\.0+)?Z?)$/;

function textOf(time: unknown): string {
  if (time instanceof InexactNumber) return time.text;
  return typeof time === 'string' || typeof time === 'number' || typeof time === 'bigint' ? String(time) : '?';
}
