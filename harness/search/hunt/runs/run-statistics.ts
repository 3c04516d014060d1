/** What a hunt learns from one run. It is plain data that adds up, so hunts on several machines can share it. */
import * as z from 'zod/mini';
import type { CountedExchange, Place } from '#interfaces';
import { diskCalls } from '#nemesis';

const name = z.string().check(z.maxLength(2000));
const count = z.number().check(z.nonnegative());

export const placeSchema: z.ZodMiniType<Place> = z.union([
  z.object({
    kind: z.literal('call'),
    call: z.enum(diskCalls),
    files: name,
    stack: z.array(name),
  }),
  z.object({ kind: z.literal('function'), name }),
  z.object({ kind: z.literal('line'), words: name }),
]);

const plainWords = name.check(z.regex(/^[\w .-]*$/));

export const exchangeSchema: z.ZodMiniType<CountedExchange> = z.object({
  caller: plainWords,
  callee: plainWords,
  words: plainWords,
  count,
  synced: count,
});

export type RunStatistics = Readonly<{
  /** For each leader that the run has removed to wait for the next one, the time that this took; null: none came. */
  failoversMs: readonly (number | null)[];
  /** `isEffective`: both steps of a pair took effect. `isNovel`: the nodes reached new code or a rare place. */
  episodes: readonly Readonly<{ name: string; isEffective: boolean; isNovel: boolean }>[];
  /** `causes`: the episodes in which the nodes were seen there, and `*>FAMILY` for the steps just before. */
  places: readonly Readonly<{ place: Place; fingerprint: string; count: number; causes: readonly string[] }>[];
  /** The faults that have waited at a place. */
  aims: readonly Readonly<{ place: Place; outcome: string; isStruck: boolean }>[];
  /** As in `Combination`. */
  isAdded?: boolean | undefined;
  /** The cases of the list that it has tried (default: none). */
  cases?: readonly Readonly<{ name: string; isEffective: boolean }>[] | undefined;
  /** The requests between its roles (default: none). */
  exchanges?: readonly CountedExchange[] | undefined;
}>;

/** For statistics from another machine. */
export const statisticsSchema: z.ZodMiniType<RunStatistics> = z.object({
  failoversMs: z.array(z.nullable(count)),
  episodes: z.array(z.object({ name, isEffective: z.boolean(), isNovel: z.boolean() })),
  places: z.array(z.object({ place: placeSchema, fingerprint: name, count, causes: z.array(name) })),
  aims: z.array(z.object({ place: placeSchema, outcome: name, isStruck: z.boolean() })),
  isAdded: z.optional(z.boolean()),
  cases: z.optional(z.array(z.object({ name, isEffective: z.boolean() }))),
  exchanges: z.optional(z.array(exchangeSchema)),
});
