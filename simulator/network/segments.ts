import type { Rng } from '#foundation';

/** The data in a full segment on Ethernet, and the least that the loopback interface takes at once. */
export const segmentBytes = { remote: 1448, local: 32_768 } as const;
/** Every path takes so much in one segment. */
const wholeBytesMax = 536;
/** More cuts would only cost time. The segments between them arrive together, as network cards join them. */
const cutsMax = 3;
const oddCutChance = 1 / 32;

/**
 * Cuts data into parts that travel on their own: at the ends of segments, and between two hosts sometimes anywhere. A small write to an
 * idle connection stays whole, as on Linux.
 */
export function segmentsOf(
  data: Buffer,
  { isLocal, isIdle }: Readonly<{ isLocal: boolean; isIdle: boolean }>,
  rng: Rng,
): readonly Buffer[] {
  const size = isLocal ? segmentBytes.local : segmentBytes.remote;
  const isOdd = !isLocal && data.length > (isIdle ? wholeBytesMax : 1) && rng.fraction() < oddCutChance;
  const parts: Buffer[] = [];
  let from = isOdd ? rng.int(1, data.length - 1) : 0;
  if (isOdd) parts.push(data.subarray(0, from));
  while (data.length - from > size && parts.length < cutsMax) {
    const to = from + size * rng.int(1, Math.floor((data.length - from - 1) / size));
    parts.push(data.subarray(from, to));
    from = to;
  }
  return from === 0 ? [data] : [...parts, data.subarray(from)];
}
