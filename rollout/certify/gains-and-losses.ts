import type { Comparison } from '#quorums/report';
import { type FigureName, figureNames } from '../measure/crash-figures.ts';
import { bestKnown, type ComparedCrashes } from './crashes-text.ts';

type Price = Comparison['a']['price'];
type PathPrice = NonNullable<Price['paths']['classic']>;

/** Describes how the change affects the time of a write, on the fast path if there is one, and the crashes that are survived. */
export function gainsAndLosses(today: Price, candidate: Price, crashes: ComparedCrashes): readonly string[] {
  const old = writePath(today);
  const next = writePath(candidate);
  if (old === null || next === null) return [];
  return [
    speedSentence(old.price, next.price, { old: `today's ${old.name}`, next: `the ${next.name}` }),
    ...figureNames(crashes.candidate).flatMap((name) => crashSentence(name, crashes)),
    ...(old.price.survivesAnyZone === true && next.price.survivesAnyZone === false
      ? [`The loss of one zone can stop the ${next.name}, unlike today's ${old.name}.`]
      : []),
  ];
}

type Names = Readonly<{ old: string; next: string }>;

function writePath({ paths }: Price): Readonly<{ name: string; price: PathPrice }> | null {
  if (paths.fast !== null) return { name: 'fast path', price: paths.fast };
  return paths.classic === null ? null : { name: 'classic path', price: paths.classic };
}

function speedSentence(old: PathPrice, next: PathPrice, names: Names): string {
  const was = old.latency?.medianMs;
  const will = next.latency?.medianMs;
  if (was !== undefined && will !== undefined) {
    const word = will < was ? 'Faster' : will > was ? 'Slower' : 'As fast as today';
    return `${word}: with your delays, a write takes ${rounded(will)} ms on ${names.next}, and ${rounded(was)} ms on ${names.old}.`;
  }
  const before = old.costs.delays.elsewhere;
  const after = next.costs.delays.elsewhere;
  const word = after < before ? 'Probably faster' : after > before ? 'Probably slower' : 'Probably as fast as today';
  return `${word}: a write waits for ${after} message delays on ${names.next}, and for ${before} on ${names.old}. Use --latency to get times.`;
}

const subjects: Readonly<Record<FigureName, string>> = {
  writes: 'Whichever nodes crash, writes survive',
  leaderAlive: 'If the leader lives, writes survive',
  fast: 'Without collisions, the fast path survives',
  leaderChange: 'A leader change survives',
};

/** Empty if the figure does not change. */
function crashSentence(name: FigureName, { today, candidate }: ComparedCrashes): readonly string[] {
  const [was, will] = [today[name], candidate[name]].map((figure) => figure && bestKnown(figure));
  if (will === undefined || was === will) return [];
  return [
    `${subjects[name]} ${will === 1 ? '1 crash' : `${will} crashes`}${was === undefined ? '' : `, and ${was} today`}.`,
  ];
}

function rounded(ms: number): string {
  return String(Math.round(ms * 10) / 10);
}
