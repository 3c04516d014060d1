import { expect, test } from 'vitest';
import { cells, samples } from '../../cli/testing/crossed-checks.ts';
import { expectCell } from '../../cli/testing/expect-cell.ts';

// Each workload and each key gets a run. Each key also gets a hunt, and `retest` gets both verdicts.

const names = [
  ...samples.map(({ name }) => name),
  ...samples.filter(({ isBroken }) => isBroken).map(({ name }) => name.replace(/^run /, 'hunt ')),
  'hunt counter (module) with actions: correct',
  'hunt log (yaml) with promisesRecovery: refuses-send',
  'retest register (yaml) with actions: correct',
  'retest counter (module) with digest: wrong-digest',
];

test.for(names)('%s', { tags: ['simulator', 'python3'] }, (name) =>
  expectCell(cells.find((cell) => cell.name === name) ?? expect.unreachable('there is no such cell')),
);
