import { existsSync } from 'node:fs';
import { relative, resolve } from 'node:path';
import { UsageError } from '#foundation';
import type { NightRecord, Shard } from './night.ts';
import { withDirectories } from './night.ts';
import { NightFiles } from './night-files.ts';
import type { SuiteTest } from './suite.ts';

/** The value of `--shard`. @throws UsageError */
export function parseShard(text: string): Shard {
  const [, part = 0, parts = 0] = (/^(\d+)\/(\d+)$/.exec(text) ?? []).map(Number);
  if (part >= 1 && part <= parts) return { part, parts };
  throw new UsageError(`--shard takes a part and the number of parts, such as 3/16, not "${text}".`);
}

/** The tests of one shard. With more shards than tests, several run the same test, each with its own seeds. */
export function testsOfShard(tests: readonly SuiteTest[], { part, parts }: Shard): readonly SuiteTest[] {
  const groups = Math.min(parts, tests.length);
  return tests.filter((_, place) => place % groups === (part - 1) % groups);
}

/**
 * The last nights of several stores: their suite, and all records, with run paths relative to `store`.
 * @throws UsageError if a shard is missing or unfinished, because the rest could look like a green night
 */
export function readShards(
  stores: readonly string[],
  store: string,
): Readonly<{ suitePath: string; records: readonly NightRecord[] }> {
  const nights = stores.map((path) => {
    const files = NightFiles.last(resolve(path));
    if (files === null) throw new UsageError(`${path} contains no nightly run; specify the --store of a shard.`);
    if (!files.hasStarted)
      throw new UsageError(`the last nightly run in ${path} did not start; its summary.md says why.`);
    const { summary, suitePath } = files;
    if (summary === null)
      throw new UsageError(`the nightly run in ${path} has not finished; rerun its command to resume it.`);
    // A CI cache keeps only the summaries.
    if (!existsSync(suitePath))
      throw new UsageError(`${path} has only the summary of an earlier nightly run; run this shard again.`);
    return { path, summary, suitePath };
  });
  refuseMissing(nights.flatMap(({ summary }) => summary.shard ?? []));
  const records = nights.flatMap(({ path, summary }) =>
    summary.records.map((record) => withDirectories(record, (directory) => relative(store, resolve(path, directory)))),
  );
  return { suitePath: nights[0]?.suitePath ?? '', records };
}

function refuseMissing(shards: readonly Shard[]): void {
  const parts = shards[0]?.parts ?? 0;
  for (let part = 1; part <= parts; part += 1) {
    if (shards.some((shard) => shard.part === part && shard.parts === parts)) continue;
    throw new UsageError(`shard ${part}/${parts} is missing; specify the stores of all shards.`);
  }
}
