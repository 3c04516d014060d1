import type { MeasuredStep } from '#nemesis';
import type { AvailabilityRow } from '../measure/measure-results.ts';

/** What one environment has watched. `where`: such as `in the simulator`. `splitMs`: the time of the long outage, if that test has passed. */
type Watched = Readonly<{
  where: string;
  splitMs?: number;
  rows?: readonly Pick<AvailabilityRow, 'watchedMs'>[];
  steps: readonly Pick<MeasuredStep, 'watchedMs' | 'isBack'>[];
}>;

/** For how long too few nodes were seen to do nothing, as a sentence. Each time is the shortest of its kind. Empty: never. Pure. */
export function watchedText(places: readonly Watched[]): string {
  const shortest = (seen: readonly Readonly<{ watchedMs?: number }>[], words: string): readonly string[] => {
    const times = seen.flatMap(({ watchedMs }) => watchedMs ?? []);
    return times.length === 0 ? [] : [`${Math.floor(Math.min(...times) / 1000)} s ${words}`];
  };
  const parts = places.flatMap(({ where, splitMs, rows = [], steps }) => {
    const forward = steps.filter(({ isBack }) => !isBack);
    const split = shortest(splitMs === undefined ? [] : [{ watchedMs: splitMs }], 'in a partition');
    const own = [...split, ...shortest(rows, 'after crashes'), ...shortest(forward, 'after a step')];
    return own.length === 0 ? [] : `${new Intl.ListFormat('en-GB').format(own)} ${where}`;
  });
  return parts.length === 0 ? '' : `Too few nodes were watched for ${parts.join(', and for ')}.`;
}
