import type { CardinalitySetting } from '#quorums';
import type { RecordedStep } from './instance-steps.ts';
import { Quint } from './quint.ts';

/** `steps`: those that end with two chosen values, x and y; null: no sample had two. */
export type SearchResult = Readonly<{ samples: number; steps: readonly RecordedStep[] | null }>;

/** A state of `search.qnt`. */
type SearchState = Readonly<{
  last: Readonly<{ name: RecordedStep['name']; node: number; round: number; value: number }>;
}>;

/** The length of a sample: enough for every node to promise and vote in three rounds. */
export function stepsPerSample({ nodes }: CardinalitySetting): number {
  return 6 * (nodes + 1);
}

/** Looks for two chosen values in random behaviours of the specification. `directory`: the folder with its files. */
export function search(
  setting: CardinalitySetting,
  { seed, samples }: Readonly<{ seed: number; samples: number }>,
  directory?: string,
): SearchResult {
  const found = new Quint('search', setting, directory).search({ seed, samples, steps: stepsPerSample(setting) });
  const states = found.violation as readonly SearchState[] | null;
  const steps = states?.slice(1).map(({ last }) => ({ ...last, value: last.value === 1 ? 'x' : 'y', votes: [] }));
  return { samples: found.samples, steps: steps ?? null };
}
