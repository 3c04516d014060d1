import { expect, test } from 'vitest';
import type { Picks } from '../model.ts';
import { parseSetting } from '../parse-setting.ts';
import { majorityOf } from '../systems/groups.ts';
import { nodeNames } from '../systems/nodes.ts';
import type { QuorumSystem } from '../systems/system.ts';
import { changeSteps, pickNeededBy } from './change-steps.ts';

test('a safe swap of a node first adds the new one, and then removes the old one', () => {
  const [today, candidate] = [majorityOf(['n1', 'n2', 'n3', 'n4']), majorityOf(['n1', 'n2', 'n3', 'n5'])];
  const steps = changeSteps(today, candidate, { rounds: 'elected', settable: 'weights' });
  expect(steps?.map((step) => nodeNames(step).join())).toEqual(['n1,n2,n3,n4,n5', 'n1,n2,n3,n5']);
});

const sizes = (text: string): QuorumSystem => ({ kind: 'cardinality', ...parseSetting(text) });

test.each<[string, string, Picks | null, string | null, Picks | null]>([
  ['10/6/5/8', '10/8/3/7', null, '10/8/5/8 10/8/3/7', 'most-votes'],
  ['10/6/5/8', '10/8/3/7', 'most-votes', '10/8/5/8 10/8/3/7', null],
  ['10/6/5/8', '10/8/3/7', 'threshold', null, null],
  ['5/3/3', '5/3/3/4', 'threshold', null, null],
  ['5/3/3/4', '5/4/2/4', 'threshold', '5/4/3/4 5/4/2/4', null],
  ['3/2/2/3', '5/3/3/5', 'threshold', '3/2/2 4/3/3 5/3/3/5', null],
  ['3/2/2/3', '5/3/3/5', null, '3/2/2 4/3/3 5/3/3/5', null],
])('from %s to %s, leaders that pick by %s go through %s and need %s', (from, to, picks, way, needed) => {
  const model = picks === null ? {} : { picks };
  const steps = changeSteps(sizes(from), sizes(to), model);
  expect([steps, pickNeededBy([sizes(from), ...(steps ?? [])], model)]).toEqual([
    way?.split(' ').map(sizes) ?? null,
    needed,
  ]);
});
