import { textTable } from '#foundation';
import type { CheckReport, WitnessByName } from './check-report.ts';
import { namesText } from './numbers-in-words.ts';

/** Quorums that share no node, one per line. */
export function witnessText({ quorums }: WitnessByName): readonly string[] {
  const seen = new Set<string>();
  const lines = quorums.map(({ phase, nodes }) => {
    const name = seen.has(phase) ? `another ${phase} quorum` : `the ${phase} quorum`;
    seen.add(phase);
    return [name, namesText(nodes)];
  });
  return [...textTable(lines), `No node is in ${quorums.length === 2 ? 'both' : 'all three'}.`];
}

/** The consequence of unsafe quorums, for both settings of `--on-broken-pick`. */
export function consequenceText(consequence: CheckReport['consequence']): readonly string[] {
  switch (consequence) {
    case 'two values':
      return [
        'Two values can be chosen for one instance, whatever coordinators do. Then clients read different values.',
      ];
    case 'two leaders':
      return [
        'Two nodes can win the same election, and lead the same term. Then writes are lost, and reads are stale.',
      ];
    case 'alarm':
      return [
        'A coordinator may find two values that may both have been chosen.',
        'If it stops (--on-broken-pick stop, the default), it raises an alarm, and the instance stays undecided.',
        'If it continues (--on-broken-pick choose), two values are chosen, and clients read different values.',
      ];
    case null:
      return [];
  }
}
