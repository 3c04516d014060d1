import { costFigure } from '#harness/report';
import type { CostKind, CostSeries, RunCosts } from '#interfaces';

/** The peaks of one node or link in two runs: the highest level, or the highest count per second. */
export type ComparedCost = Omit<CostSeries, 'values'> &
  Readonly<{
    name: string;
    one: Readonly<{ peak: number; text: string }>;
    other: Readonly<{ peak: number; text: string }>;
    /** From 1 up. It is the ratio of the peaks, but is smaller where both are small. */
    difference: number;
  }>;

/** These amounts are added to both peaks, so that one dial against none is no large difference. */
const smallAmounts: Readonly<Record<CostKind, number>> = {
  dials: 5,
  packets: 20,
  failedCalls: 5,
  bytesWritten: 2 ** 14,
  memory: 2 ** 20,
  openFiles: 5,
};

/** The costs that both runs know, with the largest differences first. */
export function compareCosts(one: RunCosts, other: RunCosts): readonly ComparedCost[] {
  const spanMs = Math.max(one.stepMs, other.stepMs);
  const all = new Map([...one.series, ...other.series].map((series) => [keyOf(series), series]));
  const [inOne, inOther] = [seriesFinder(one), seriesFinder(other)];
  const compared = [...all.values()].flatMap((series): readonly ComparedCost[] => {
    const { values: _, ...name } = series;
    const left = costFigure(inOne(name), one.stepMs, spanMs);
    const right = costFigure(inOther(name), other.stepMs, spanMs);
    if (left.peak === null || right.peak === null) return [];
    const ratio = (left.peak + smallAmounts[name.kind]) / (right.peak + smallAmounts[name.kind]);
    return [
      {
        ...name,
        name: `${left.title}, ${left.place}`,
        one: { peak: left.peak, text: left.peakText },
        other: { peak: right.peak, text: right.peakText },
        difference: Math.max(ratio, 1 / ratio),
      },
    ];
  });
  return compared.toSorted((first, second) => second.difference - first.difference);
}

/** A series that a run lacks was zero, if the run has its nodes and counts its kind. Otherwise it gets no values. */
function seriesFinder({ series, uncounted = [] }: RunCosts): (name: Omit<CostSeries, 'values'>) => CostSeries {
  const byKey = new Map(series.map((one) => [keyOf(one), one]));
  const nodes = new Set(series.map(({ node }) => node));
  return (name) => {
    const isZero = !uncounted.includes(name.kind) && nodes.has(name.node) && nodes.has(name.peer ?? name.node);
    return byKey.get(keyOf(name)) ?? { ...name, values: isZero ? [0] : [] };
  };
}

function keyOf({ kind, node, peer }: Omit<CostSeries, 'values'>): string {
  return `${kind} ${node} ${peer}`;
}
