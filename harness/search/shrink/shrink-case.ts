import type { Search } from '../lab/search.ts';
import type { Tally } from '../lab/tally.ts';
import type { Trials } from '../lab/trials.ts';

export type ShrinkRequest<Case> = Readonly<{
  search: Pick<Search<Case>, 'smaller' | 'tries'>;
  trials: Trials<Case>;
  leftMs: () => number;
  /** Whether each run of a case ends in the same way (default: false). */
  isExact?: boolean;
  /** Called with each smaller case that fails. */
  keep: (one: Case) => void;
}>;

/** `isComplete`: every change was tried. `tally`: unless runs are exact, only those after the case was selected. */
export type ShrunkCase<Case> = Readonly<{ one: Case; tally: Tally; isComplete: boolean }>;

/** A result should fail this often. */
const wantedRate = 0.8;

/**
 * Makes a failing case smaller while it fails in the same way, and measures how often the result fails. A change is kept if it fails twice
 * in a row. If none does, the failure may be rare, and each change gets more tries.
 */
export async function shrinkCase<Case>(first: Case, request: ShrinkRequest<Case>): Promise<ShrunkCase<Case>> {
  const { search, trials, leftMs } = request;
  const reserveMaxMs = leftMs() / 3;
  /** Keeps time for the measurement, and for a few runs after it. */
  const hasTime = (best: Case): boolean => {
    const tookMs = trials.attemptsOf(best).at(-1)?.tookMs ?? Number.POSITIVE_INFINITY;
    return !trials.isOver && leftMs() > Math.min(reserveMaxMs, (search.tries + 3) * tookMs);
  };
  const quick = await descend(first, { ...request, hasTime, missesMax: 1 });
  const found = { ...(await mostReliable(quick.kept, request)), isComplete: quick.isComplete };
  const isRare = found.one === first && found.tally.same > 0 && rateOf(found.tally) < wantedRate;
  if (!isRare) return found;
  const { kept, isComplete } = await descend(first, { ...request, hasTime, missesMax: search.tries });
  const smallest = kept.at(-1) ?? first;
  const measured = smallest === first ? found : await mostReliable([smallest], request);
  return { ...(measured.tally.same > 0 ? measured : found), isComplete };
}

type Descent<Case> = ShrinkRequest<Case> & Readonly<{ hasTime: (best: Case) => boolean; missesMax: number }>;

/** Returns `first` and each smaller case that was kept. */
async function descend<Case>(
  first: Case,
  { search, trials, keep, hasTime, missesMax }: Descent<Case>,
): Promise<Readonly<{ kept: readonly Case[]; isComplete: boolean }>> {
  const failuresMin = Math.min(2, search.tries);
  const kept = [first];
  const rejected = new Set<string>();
  for (;;) {
    const best = kept.at(-1) ?? first;
    const next = [...search.smaller(best)].find(({ change }) => !rejected.has(change));
    if (next === undefined) return { kept, isComplete: !trials.isOver };
    if (!hasTime(best)) return { kept, isComplete: false };
    const isDecided = ({ tries, same }: Tally): boolean => same >= failuresMin || tries - same >= missesMax;
    const tally = await trials.repeat(next.one, next.change, isDecided);
    if (tally.same >= failuresMin) {
      kept.push(next.one);
      keep(next.one);
    } else rejected.add(next.change);
  }
}

/**
 * Measures the smallest case. If it fails too rarely, the last change was kept by luck, and the case before it is measured. The runs that
 * selected a case would flatter it, so they do not count.
 */
async function mostReliable<Case>(
  kept: readonly Case[],
  { search, trials, isExact = false }: ShrinkRequest<Case>,
): Promise<Omit<ShrunkCase<Case>, 'isComplete'>> {
  const measure = async (one: Case, label: string): Promise<Omit<ShrunkCase<Case>, 'isComplete'>> => {
    const skipped = isExact ? 0 : trials.attemptsOf(one).length;
    const tally = await trials.repeat(one, label, ({ tries }) => tries >= search.tries, skipped);
    return { one, tally };
  };
  // The first case is the slowest, and no result of shrinking.
  const [smallest, ...larger] = (kept.length > 1 ? kept.slice(1) : kept).toReversed();
  let best = await measure(smallest as Case, 'measuring the failure rate');
  for (const one of larger) {
    if (trials.isOver || rateOf(best.tally) >= wantedRate) break;
    const other = await measure(one, 'that fails too rarely; measuring the plan before it');
    if ((!trials.isOver || best.tally.same === 0) && rateOf(other.tally) > rateOf(best.tally)) best = other;
  }
  return best;
}

function rateOf({ same, tries }: Tally): number {
  return same / Math.max(1, tries);
}
