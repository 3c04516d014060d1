import { withShortNames } from '#foundation';
import type { NodesInRoles } from '#interfaces';
import { namedRoles, namesLinks } from '#nemesis';
import { aimOf, isName, wordsOf } from './targets.ts';
import type { WrittenStep } from './test-file.ts';

/** For each step, the sentences that say whom its targets mean, and where it strikes. Pure. */
export function stepNotes(steps: readonly WrittenStep[], cluster: NodesInRoles): readonly (readonly string[])[] {
  /** By word, the number of the step that has named it first. */
  const named = new Map<string, number>();
  let anchor = 'the node at which a step was last aimed';
  return steps.map((step, index) => {
    const words = targetWords(step, cluster);
    const aim = aimOf(step.aim === undefined ? words.filter((word) => !isName(word, cluster)) : [step.aim]);
    const earlier = anchor;
    if (aim === 'leader') anchor = `the leader of step ${index + 1}`;
    if (aim === 'cue') anchor = `the node that has the event of step ${index + 1}`;
    const inTurn = (word: string, first: string): string => {
      const number = named.get(word);
      if (number === undefined) named.set(word, index + 1);
      return number === undefined ? first : `the same node as in step ${number}`;
    };
    const meaningOf = (word: string): string | null => {
      const role = namedRoles(cluster).find(({ name }) => name === word);
      if (role !== undefined && role.nodes.length > 1)
        return inTurn(word, 'one node of that role, and the next one in each round');
      if (isName(word, cluster)) return null;
      if (/^node\d+$/.test(word)) {
        const isFirst = ![...named.keys()].some((other) => /^node\d+$/.test(other));
        const first = isFirst ? 'any one node, and the next one in each round' : 'another node';
        return inTurn(word, cluster.nodes.length === 1 ? 'the only node' : first);
      }
      if (word === 'that') return 'the node that has the event of "when"';
      if (word === 'same') return anchor;
      if (/^follower\d*$/.test(word)) return 'a node other than the leader';
      return /^other\d*$/.test(word) ? `a node other than ${anchor}` : null;
    };
    const meanings = words.flatMap((word) => {
      const meaning = meaningOf(word);
      return meaning === null ? [] : `"${word}" is ${meaning}.`;
    });
    const by = step.by === undefined || isName(step.by, cluster) ? null : step.by;
    const ofEvent =
      by === null ? [] : [`The event has to happen on ${by === 'same' ? earlier : `a node other than ${earlier}`}.`];
    return [...meanings, ...ofEvent, ...placeNotes(step)];
  });
}

/** At the end of a link a role stands for all its nodes, unless it has `:one`. */
function targetWords({ fault, other = '' }: WrittenStep, cluster: NodesInRoles): readonly string[] {
  const targets = fault.split('+').map((part) => part.split('@')[1] ?? '');
  const words = [...targets, other].flatMap((target) =>
    wordsOf(target).filter((word) => !namesLinks(target) || !isName(word, cluster) || word.endsWith(':one')),
  );
  return [...new Set(words.map((word) => word.replace(/:one$/, '')))];
}

function placeNotes({ at: [place, spare] = [] }: WrittenStep): readonly string[] {
  const [call = '', ...callers] = place?.split(' < ') ?? [];
  return [
    ...(callers.length === 0 ? [] : [`It is injected at the ${withShortNames(call)}. Each "<" leads to a caller.`]),
    ...(spare === undefined ? [] : ['The second place stands for the first in a build that inlines the function.']),
  ];
}
