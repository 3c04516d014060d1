import { isObject } from '#foundation';
import type { YamlValue } from '#harness/plan';
import type { Rng } from '#interfaces';
import { filled, type Placeholders } from './template.ts';

/** The value of a placeholder for the operation with this number, which counts from 0. */
type Draw = (number: number, rng: Rng) => number | string;

const usages = {
  unique: '{unique}',
  shared: '{shared}, or {shared:8} for 8 operations with the same number',
  random: 'a range such as {random:1-10}, or a choice such as {random:red,green}',
} as const;
type Name = keyof typeof usages;

const sharersDefault = 4;

/** The placeholders of one operation. `take` is asked for each {random}, but only for the first of several {unique} or {shared}. */
export function drawnValues(take: (name: Name, form: string | null) => unknown): Placeholders {
  const taken = new Map<string, string>();
  const valueOf = (name: Name) => (form: string | null) => {
    const value = taken.get(`${name}:${form}`) ?? String(take(name, form));
    if (name !== 'random') taken.set(`${name}:${form}`, value);
    return value;
  };
  return { unique: valueOf('unique'), shared: valueOf('shared'), random: valueOf('random') };
}

/** The placeholders that have these values, in the order of `drawsIn`. */
export function givenValues(values: readonly unknown[]): Placeholders {
  const left = [...values];
  return drawnValues(() => left.shift());
}

/** The values that `texts` need, in order, and the placeholders that they may use. @throws UsageError */
export function drawsIn(
  texts: readonly string[],
  place: YamlValue,
): Readonly<{ draws: readonly Draw[]; known: readonly string[] }> {
  const draws: Draw[] = [];
  const known = Object.keys(usages);
  const values = drawnValues((name, form) => {
    const written = form === null ? name : `${name}:${form}`;
    const draw = drawOf(name, form);
    if (draw === null) throw place.error(`{${written}} is not valid; write ${usages[name]}.`);
    draws.push(draw);
    known.push(written);
  });
  for (const text of texts) filled(text, values);
  return { draws, known };
}

/** Fills the texts in a value. A text that is then a number, a boolean or null becomes that. */
export function filledValue(template: unknown, values: Placeholders): unknown {
  if (Array.isArray(template)) return template.map((item) => filledValue(item, values));
  if (isObject(template))
    return Object.fromEntries(Object.entries(template).map(([key, item]) => [key, filledValue(item, values)]));
  if (typeof template !== 'string') return template;
  const text = filled(template, values);
  return /^(true|false|null)$/.test(text) ? JSON.parse(text) : numberOrText(text);
}

function drawOf(name: Name, form: string | null): Draw | null {
  if (name === 'unique') return form === null ? (number) => number + 1 : null;
  if (name === 'shared') {
    const sharers = Number(form ?? sharersDefault);
    return Number.isInteger(sharers) && sharers > 0 ? (number) => Math.floor(number / sharers) + 1 : null;
  }
  const [, min, max] = /^(-?\d{1,9})(?:-|\.\.)(-?\d{1,9})$/.exec(form ?? '')?.map(Number) ?? [];
  if (min !== undefined && max !== undefined) return min <= max ? (_, rng) => rng.int(min, max) : null;
  const choices = form?.split(',').map((choice) => numberOrText(choice.trim())) ?? [];
  return choices.length < 2 || choices.includes('') ? null : (_, rng) => rng.pick(choices);
}

function numberOrText(text: string): number | string {
  return Number.isFinite(Number(text)) && String(Number(text)) === text ? Number(text) : text;
}
