import { wholeAnswer } from '#foundation';
import { nodeNames } from '#quorums';
import type { Exploration, PathStep } from './explore.ts';
import { type ExploreScope, isNarrow, messageKinds } from './explore-scope.ts';
import { pathText } from './path-text.ts';

/** The time and the memory that an exploration took. */
export type Took = Readonly<{ ms: number; rssMB: number }>;

/** The report of an exploration: its scope, its size and the path to a violation. */
export function explorationText(scope: ExploreScope, found: Exploration, took: Took): string {
  const items = [
    ...scopeLines(scope),
    '',
    `${found.states} cluster states${ordersText(found)}, ${found.localStates} node states, ${found.transitions} transitions, depth ${found.depth}`,
    tookText(took),
    '',
    ...resultLines(scope, found),
  ];
  return wholeAnswer([[{ items }]]);
}

export function tookText({ ms, rssMB }: Took): string {
  return `${(ms / 1000).toFixed(1)} s, ${rssMB} MB`;
}

function scopeLines(scope: ExploreScope): string[] {
  const names = nodeNames(scope.system);
  const name = (node: number): string => names[node] ?? String(node);
  return [
    `rounds      ${scope.rounds.map(({ node, kind }) => `${kind} by ${name(node)}`).join(', ')}; each starts at any time or never`,
    `commands    one to each of ${scope.homes.map(name).join(', ')}, at any time or never`,
    `crashes     at most ${scope.crashes} per node, between events or while one is being processed`,
    `instances   votes only in ${scope.instances === 1 ? 'instance 1' : `instances 1 to ${scope.instances}`}`,
    `messages    ${[...scope.delivered].join(', ')}; delayed, lost, duplicated and reordered`,
    `excluded    ${exclusions(scope).join('; ')}`,
    `reduced     ${reductionText(scope)}`,
  ];
}

function ordersText({ orders }: Exploration): string {
  return orders === 0 ? '' : ` in ${orders} round orders`;
}

function exclusions({ delivered, homes, rounds }: ExploreScope): string[] {
  const lost = messageKinds.filter((kind) => !delivered.has(kind));
  const recovers = delivered.has('phase1b-instance') && rounds.some(({ kind }) => kind === 'fast');
  return [
    `${[...lost, 'heartbeat replies', 'read messages'].join(', ')} (never delivered)`,
    recovers
      ? 'recovery by timer (a leader recovers its fast round on request, at any time)'
      : 'recovery of collisions within the fast round',
    `more than ${homes.length === 1 ? 'one client command' : `${homes.length} client commands`}`,
    'the passage of time',
    'delays of messages from a node to itself',
  ];
}

function reductionText(scope: ExploreScope): string {
  if (!scope.reduces) return 'nothing: every order of events is tried, and reports and votes are counted one by one';
  return isNarrow(scope)
    ? 'equivalent states are merged, and reports and votes are counted once they complete a quorum'
    : 'reports and votes are counted once they complete a quorum';
}

function resultLines(scope: ExploreScope, { end, violation }: Exploration): readonly string[] {
  if (violation === null) return endLines(end);
  return [`violation (${violation.judge}): ${violation.message}`, ...pathLines(violation.path, scope)];
}

/** How an exploration without a violation ended. */
export function endLines(end: Exploration['end']): readonly string[] {
  switch (end) {
    case 'complete':
      return ['complete: every state in this scope was explored, without a violation'];
    case 'states':
      return ['incomplete: there are more states than --states-max allows'];
    case 'stopped':
      return ['incomplete: interrupted, or the time limit was reached'];
    case 'violation':
      return [];
  }
}

function pathLines(path: readonly PathStep[], { system }: ExploreScope): readonly string[] {
  if (path.length === 0) return ['path unknown: only the search with merged states found the violation'];
  return ['shortest path to the violation:', ...pathText(path, nodeNames(system))];
}
