import { deflateRawSync, inflateRawSync } from 'node:zlib';
import { z } from 'zod';
import { orElse } from '#foundation';
import { blocksVersion } from './cached-blocks.ts';

/** Plain JSON. `programs` are by their hash. `reached`: a byte for each block, deflated, in base 64. */
export type SavedCoverage = Readonly<{
  version: number;
  programs: Readonly<Record<string, Readonly<{ name: string; reached: string; isHarmed: boolean }>>>;
}>;

/** What a hunt knows of a program. `reached` has 1 for each such block, and may end early. `isHarmed`: breakpoints have changed a run of it. */
export type Known = Readonly<{ name: string; reached: Uint8Array; isHarmed: boolean }>;

const schema = z.object({
  version: z.literal(blocksVersion),
  programs: z.record(z.string(), z.object({ name: z.string(), reached: z.string(), isHarmed: z.boolean() })),
});
const blocksMax = 2 ** 24;

/** All that any of them has reached. */
export function mergedCoverage(...saved: readonly unknown[]): SavedCoverage {
  return savedCoverage(knownPrograms(saved));
}

/** By hash. What is damaged, or was counted in other blocks, counts as not reached. */
export function knownPrograms(saved: readonly unknown[]): Map<string, Known> {
  const known = new Map<string, Known>();
  for (const [hash, program] of saved.flatMap((one) => Object.entries(schema.safeParse(one).data?.programs ?? {}))) {
    const bytes = Buffer.from(program.reached, 'base64');
    const reached = orElse(() => inflateRawSync(bytes, { maxOutputLength: blocksMax }), Buffer.alloc(0));
    known.set(hash, united(known.get(hash), { ...program, reached }));
  }
  return known;
}

export function united(one: Known | undefined, other: Known): Known {
  const reached = new Uint8Array(Math.max(one?.reached.length ?? 0, other.reached.length));
  return {
    name: one?.name ?? other.name,
    reached: reached.map((_, block) => Number(one?.reached[block] === 1 || other.reached[block] === 1)),
    isHarmed: one?.isHarmed === true || other.isHarmed,
  };
}

export function savedCoverage(known: Iterable<readonly [string, Known]>): SavedCoverage {
  const programs = Array.from(known, ([hash, { name, reached, isHarmed }]) => {
    return [hash, { name, reached: deflateRawSync(reached).toString('base64'), isHarmed }] as const;
  });
  return { version: blocksVersion, programs: Object.fromEntries(programs) };
}
