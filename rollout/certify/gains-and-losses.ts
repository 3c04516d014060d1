import type { Comparison } from '#quorums/report';

type Price = Comparison['a']['price'];
type PathPrice = NonNullable<Price['paths']['classic']>;

/**
 * Describes how the change affects writes and fault tolerance. Uses the fast path if there is one, otherwise the classic
 * path.
 */
export function gainsAndLosses(today: Price, candidate: Price): readonly string[] {
  const old = writePath(today);
  const next = writePath(candidate);
  if (old === null || next === null) return [];
  const oldName = `today's ${old.name}`;
  const oldLeader = today.paths.leaderChange;
  const nextLeader = candidate.paths.leaderChange;
  return [
    speedSentence(old.price, next.price, { old: oldName, next: `the ${next.name}` }),
    ...crashSentence(old.price, next.price, { old: oldName, next: `The ${next.name}` }),
    ...(next.name === 'fast path' && candidate.paths.classic !== null
      ? crashSentence(old.price, candidate.paths.classic, {
          old: oldName,
          next: 'The classic path, which is the fallback,',
        })
      : []),
    ...(oldLeader !== null && nextLeader !== null
      ? crashSentence(oldLeader, nextLeader, { old: "today's", next: 'A leader change' })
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

/** Empty if the paths are equally robust. */
function crashSentence(old: PathPrice, next: PathPrice, names: Names): readonly string[] {
  const was = old.crashesSurvived;
  const will = next.crashesSurvived;
  const losesZone = old.survivesAnyZone === true && next.survivesAnyZone === false;
  if (was === null || will === null || (was === will && !losesZone)) return [];
  const zone = losesZone ? `. The loss of one zone can stop it, unlike ${names.old}` : '';
  return [`${names.next} survives ${crashes(will)}, ${names.old} ${crashes(was)}${zone}.`];
}

function crashes(count: number): string {
  return count === 1 ? '1 crash' : `${count} crashes`;
}

function rounded(ms: number): string {
  return String(Math.round(ms * 10) / 10);
}
