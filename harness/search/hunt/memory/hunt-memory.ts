import * as z from 'zod/mini';
import { orElse } from '#foundation';
import { Coverage, type SavedCoverage } from '#harness/coverage';
import { policy } from '#nemesis';
import { upgradeMemory } from '#upgrade';
import type { RunStatistics } from '../runs/run-statistics.ts';
import { CaseTable, casesSchema, type SavedCases } from './case-table.ts';
import { type ExchangeCell, ExchangeTable, exchangesSchema } from './exchange-table.ts';
import { PairTable, pairsSchema, type SavedPairs } from './pair-table.ts';
import { type PlaceCell, PlaceTable, placesSchema } from './place-table.ts';

/** The content of a file in `store/memory`. */
export type SavedMemory = Readonly<{
  version: 1;
  /** Its requests and log lines have no passwords. */
  hidesSecrets: true;
  runs: number;
  episodes: number;
  failoversMs: readonly number[];
  pairs: SavedPairs;
  cases: SavedCases;
  places: readonly PlaceCell[];
  exchanges: readonly ExchangeCell[];
  coverage: SavedCoverage;
}>;

const schema = z.object({
  version: z.literal(1),
  hidesSecrets: z.literal(true),
  runs: z.number(),
  episodes: z.number(),
  failoversMs: z.array(z.number()),
  pairs: pairsSchema,
  cases: casesSchema,
  places: placesSchema,
  exchanges: exchangesSchema,
  coverage: z.unknown(),
});

/** What the runs of a system have tried and reached, in this hunt and in those that it goes on from. */
export class HuntMemory {
  readonly coverage: Coverage = new Coverage();
  pairs: PairTable = new PairTable();
  cases: CaseTable = new CaseTable();
  places: PlaceTable = new PlaceTable();
  exchanges: ExchangeTable = new ExchangeTable();
  runs = 0;
  episodes = 0;
  /** The times that the latest changes of leader took. */
  failoversMs: readonly number[] = [];

  /** Takes the result of `save` in place of its own tables. False: it is damaged or has an unknown version, and nothing has changed. */
  adopt(saved: unknown): boolean {
    const known = schema.safeParse(orElse(() => upgradeMemory(saved), null)).data;
    if (known === undefined) return false;
    this.coverage.merge(known.coverage);
    this.pairs = new PairTable(known.pairs);
    this.cases = new CaseTable(known.cases);
    this.places = new PlaceTable(known.places);
    this.exchanges = new ExchangeTable(known.exchanges);
    ({ runs: this.runs, episodes: this.episodes, failoversMs: this.failoversMs } = known);
    return true;
  }

  learn(statistics: RunStatistics): void {
    this.runs += Number(statistics.isAdded !== true);
    this.episodes += statistics.episodes.length;
    this.failoversMs = [...this.failoversMs, ...statistics.failoversMs.filter((ms) => ms !== null)].slice(
      -policy.pace.samplesKept,
    );
    this.pairs.learn(statistics);
    this.cases.learn(statistics);
    this.places.learn(statistics);
    this.exchanges.learn(statistics);
  }

  save(): SavedMemory {
    const { runs, episodes, failoversMs } = this;
    const tables = {
      pairs: this.pairs.save(),
      cases: this.cases.save(),
      places: this.places.save(),
      coverage: this.coverage.save(),
    };
    return { version: 1, hidesSecrets: true, runs, episodes, failoversMs, ...tables, exchanges: this.exchanges.save() };
  }
}
