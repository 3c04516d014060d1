/** What each rule of the hunt's policy has cost and earned, summed over many hunts. */
import { globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { z } from 'zod';
import { counted, jsonOrNull, textTableRow } from '#foundation';
import { BenchUsageError } from '../options.ts';

const figures = { tries: z.number(), cost: z.number(), needed: z.number(), last: z.number() };

/** The part of a hunt's report that the table needs. */
export const yieldsSchema: z.ZodType<Yields> = z.array(z.object({ rule: z.string(), ...figures }));

export type Yields = readonly Readonly<{ rule: string } & Record<'tries' | 'cost' | 'needed' | 'last', number>>[];

const widths = [26, 6, 6, 6, 5];

/** Prints the table of all hunts below these folders. @throws BenchUsageError */
export function benchmarkYield(folders: readonly string[], say: (line: string) => void): void {
  const files = folders.flatMap((cwd) => globSync('**/hunts/*/hunt.json', { cwd }).map((file) => join(cwd, file)));
  const hunts = files.flatMap(
    (file) =>
      z
        .object({ yields: yieldsSchema, unfinished: z.optional(z.never()) })
        .safeParse(jsonOrNull(readFileSync(file, 'utf8'))).data ?? [],
  );
  if (hunts.length === 0)
    throw new BenchUsageError(
      'yield: found no finished hunt of this release; name the folders that have their stores.',
    );
  say(counted(hunts.length, 'hunt'));
  for (const line of yieldLines(hunts.map(({ yields }) => yields))) say(line);
}

/**
 * Each hunt counts the same in the share of the cost, so that a dear system does not hide the others. The last column compares a rule's
 * share of the findings with its share of the cost: a rule above 1 deserves more time.
 */
export function yieldLines(hunts: readonly Yields[]): readonly string[] {
  const rows = ['run', 'episode'].flatMap((sort) => {
    const own = hunts.map((yields) => yields.filter(({ rule }) => rule.startsWith(`${sort}:`)));
    const weighted = own.flatMap((yields) => yields.map((one) => ({ ...one, cost: one.cost / sum(yields, 'cost') })));
    const findings = sum(weighted, 'needed') + sum(weighted, 'last');
    return [...Map.groupBy(weighted, ({ rule }) => rule)]
      .toSorted(([, one], [, other]) => sum(other, 'cost') - sum(one, 'cost'))
      .map(([rule, all]) => {
        const share = sum(all, 'cost') / sum(weighted, 'cost');
        const gain = findings === 0 ? '-' : ((sum(all, 'needed') + sum(all, 'last')) / findings / share).toFixed(1);
        return [rule, sum(all, 'tries'), `${Math.round(100 * share)} %`, sum(all, 'needed'), sum(all, 'last'), gain];
      });
  });
  return [['rule', 'tries', 'cost', 'needed', 'last', 'yield'], ...rows].map((cells) =>
    textTableRow([...widths, 5], cells),
  );
}

function sum(yields: Yields, figure: keyof typeof figures): number {
  return yields.reduce((total, one) => total + one[figure], 0);
}
