import { type AnswerPart, textTable } from '#foundation';
import type { WriteCase } from '#quorums';
import { countOf, duration, namesText, percent, percentUp } from './numbers-in-words.ts';
import { type PathPrice, type Price, pathNames, quorumPaths, type Survival } from './price.ts';
import { section } from './section.ts';
import { fastRoundNotes, shownCases, writeNames } from './writes-in-words.ts';

/**
 * The fault tolerance and costs of a safe system, as tables. `hasLikeNodes`: all nodes are equivalent, so it does not matter
 * which ones crash or lead.
 */
export function priceText(price: Price, hasLikeNodes: boolean): readonly string[] {
  const hasFastRounds = price.paths.fast !== null;
  return [
    ...section('Fault tolerance', [
      ...textTable(crashRows(price, hasLikeNodes, shownCases(hasFastRounds))),
      ...(hasFastRounds ? fastRoundNotes : []),
      ...crashNotes(price),
    ]),
    ...section('Cost of one decision', [...textTable(costRows(price)), ...costNotes(price, hasLikeNodes)]),
  ];
}

/** The same for a screen: the crashes that ordinary writes survive, and the costs only if delays were given. */
export function priceParts(price: Price, hasLikeNodes: boolean): readonly AnswerPart[] {
  const hasLatency = pricedPaths(price).some(([, { latency }]) => latency !== null);
  return [
    {
      label: 'Crashes',
      items: [...textTable(crashRows(price, hasLikeNodes, shownCases(false))), ...crashNotes(price)],
    },
    { label: 'Cost', items: hasLatency ? textTable(costRows(price)) : [] },
  ];
}

function crashRows(
  { writes, paths: { fast } }: Price,
  hasLikeNodes: boolean,
  cases: readonly WriteCase[],
): readonly (readonly string[])[] {
  const row = (name: string, { crashesSurvived, stoppedBy, available }: Survival): readonly string[] => [
    name,
    anyNodes(crashesSurvived),
    stoppersText(stoppedBy, hasLikeNodes),
    percentUp(available),
  ];
  return [
    ['', 'survives crash of', 'stopped by', 'enough nodes up'],
    ...cases.map((writeCase) => row(writeNames[writeCase], writes[writeCase])),
    ...(fast === null ? [] : [row(pathNames.fast, fast)]),
  ];
}

function anyNodes(count: number | null): string {
  if (count === null) return 'unknown';
  return count === 0 ? 'no node' : `any ${countOf(count, 'node')}`;
}

function stoppersText(stoppedBy: Survival['stoppedBy'], hasLikeNodes: boolean): string {
  if (stoppedBy === null) return 'unknown';
  return hasLikeNodes ? `any ${stoppedBy.length}` : namesText(stoppedBy);
}

function crashNotes({ circumstances: { failure, zoneFailure }, writes, paths: { fast } }: Price): readonly string[] {
  const frail = [
    ...(writes.leaderCrashed.crashesSurvived === 0 ? ['writes'] : []),
    ...(fast?.crashesSurvived === 0 ? ['the fast path'] : []),
  ];
  const zones = zoneFailure === null ? '' : `, and each zone with all of its nodes ${percent(zoneFailure)}`;
  return [
    `Enough nodes up: probability, if each node is down ${percent(failure)} of the time${zones}, independently.`,
    ...frail.slice(0, 1).map((name) => `WARNING: the crash of a single node may stop ${name}.`),
  ];
}

function costRows(price: Price): readonly (readonly (string | number)[])[] {
  const hasLatency = pricedPaths(price).some(([, { latency }]) => latency !== null);
  return [
    ['', 'messages', 'delays', 'copies', ...(hasLatency ? ['median ms', 'mean ms'] : ['waiting'])],
    ...pricedPaths(price).map(([name, { costs, waiting, latency }]) => [
      name,
      costs.messages.elsewhere,
      costs.delays.elsewhere,
      costs.copies.atDecision ?? '?',
      ...(hasLatency
        ? [duration(latency?.medianMs ?? 0), duration(latency?.meanMs ?? 0)]
        : [waiting === null ? 'unknown' : duration(waiting)]),
    ]),
  ];
}

function costNotes({ paths, circumstances, collisionProbability }: Price, hasLikeNodes: boolean): readonly string[] {
  const { leader } = circumstances;
  const hasLatency = paths.classic?.latency !== null;
  return [
    'Messages: between different nodes, if the node of the client is not the leader.',
    `Delays: consecutive messages until that node knows the result. Copies: votes on disk by then.${hasLikeNodes && !hasLatency ? '' : ` The leader is ${leader}.`}`,
    hasLatency
      ? 'Median and mean: over the nodes that have clients, counting only message delays.'
      : 'Waiting: average time until the quorum has answered, in mean reply times of a node.',
    ...(collisionProbability === null
      ? []
      : [`Two simultaneous proposals collide with probability ${percent(collisionProbability)}.`]),
  ];
}

function pricedPaths({ paths }: Price): readonly (readonly [name: string, price: PathPrice])[] {
  return quorumPaths.flatMap((path) => {
    const price = paths[path];
    return price === null ? [] : [[pathNames[path], price] as const];
  });
}
