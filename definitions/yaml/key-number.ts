import { randomInt } from 'node:crypto';

const keysPerPrefix = 10_000_000;
const prefixes = new Map([['r', 0]]);
/** Other keys are those of trials and of runs on running containers. Their numbers begin at random, because earlier runs left data there. */
const firstOther = randomInt(2 ** 30, 2 ** 31 - 2 ** 24);
const others = new Map<string, number>();

/** A key as a whole number below 2^31, for systems with integer keys. Different keys get different numbers. The register `r7` is 7. */
export function keyNumber(key: string): number {
  const [, prefix, digits] = /^([a-z]+)(0|[1-9]\d{0,6})$/.exec(key) ?? [];
  return prefix === undefined
    ? firstOther + placeIn(others, key)
    : placeIn(prefixes, prefix) * keysPerPrefix + Number(digits);
}

function placeIn(places: Map<string, number>, name: string): number {
  const place = places.get(name) ?? places.size;
  places.set(name, place);
  return place;
}
