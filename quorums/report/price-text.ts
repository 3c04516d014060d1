import { textTable } from '#foundation';
import { countOf, duration, namesText, percent, percentUp } from './numbers-in-words.ts';
import { type PathPrice, type Price, pathNames, quorumPaths } from './price.ts';
import { section } from './section.ts';

/**
 * The fault tolerance and costs of a safe system, as tables. `hasLikeNodes`: all nodes are equivalent, so it does not matter
 * which ones crash or lead.
 */
export function priceText(price: Price, hasLikeNodes: boolean): readonly string[] {
  return [
    ...section('Fault tolerance', [...textTable(crashRows(price, hasLikeNodes)), ...crashNotes(price)]),
    ...section('Cost of one decision', [...textTable(costRows(price)), ...costNotes(price, hasLikeNodes)]),
  ];
}

function crashRows(price: Price, hasLikeNodes: boolean): readonly (readonly string[])[] {
  return [
    ['', 'survives crash of', 'stopped by', 'enough nodes up'],
    ...pricedPaths(price).map(([name, { crashesSurvived, stoppedBy, available }]) => [
      name,
      crashesSurvived === null
        ? 'unknown'
        : crashesSurvived === 0
          ? 'no node'
          : `any ${countOf(crashesSurvived, 'node')}`,
      stoppedBy === null ? 'unknown' : hasLikeNodes ? `any ${stoppedBy.length}` : namesText(stoppedBy),
      percentUp(available),
    ]),
  ];
}

function crashNotes(price: Price): readonly string[] {
  const { failure, zoneFailure } = price.circumstances;
  const frail = pricedPaths(price).filter(([, { crashesSurvived }]) => crashesSurvived === 0);
  const zones = zoneFailure === null ? '' : `, and each zone with all of its nodes ${percent(zoneFailure)}`;
  return [
    `Enough nodes up: probability, if each node is down ${percent(failure)} of the time${zones}, independently.`,
    ...leaderNote(price),
    ...(frail.length === 0
      ? []
      : [`WARNING: the crash of a single node may stop the ${frail.map(([name]) => name).join(' and the ')}.`]),
  ];
}

/** Every path needs a leader, if only to open a fast round and to recover collisions. */
function leaderNote(price: Price): readonly string[] {
  const crashes = price.paths.leaderChange?.crashesSurvived ?? Number.POSITIVE_INFINITY;
  const isWeakest = pricedPaths(price).some(([, { crashesSurvived }]) => (crashesSurvived ?? 0) > crashes);
  return isWeakest ? ['If the leader is among the crashed nodes, the cluster needs a leader change to continue.'] : [];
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
    'Messages: between different nodes, if the node of the client is not the leader. Delays: consecutive messages until that',
    `node knows the result. Copies: votes on disk by then.${hasLikeNodes && !hasLatency ? '' : ` The leader is ${leader}.`}`,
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
