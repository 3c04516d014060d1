import { expect, test } from 'vitest';
import { completeGrudge, cutClients, deafen, isolate, mute } from './grudge.ts';
import { partitionText } from './partition-text.ts';

const three = ['n1', 'n2', 'n3'];

test.each([
  ['n1 | n2 n3', isolate(three, ['n1'])],
  ['n3 | n1 n2', isolate(three, ['n2', 'n1'])],
  ['n1 | n2 | n3', isolate(three, three)],
  [
    'n1 n3 | n2 n10',
    completeGrudge([
      ['n10', 'n2'],
      ['n3', 'n1'],
    ]),
  ],
  ['n1 | n3, bridged by n2', { n1: ['n3'], n3: ['n1'], n2: [] }],
  ['cut links: n1 | n3, n2 | n4', { n1: ['n3'], n2: ['n4'], n3: ['n1'], n4: ['n2'] }],
  ['n1 receives nothing from n2 n3', deafen(three, ['n1'])],
  ['n2 n3 receive nothing from n1', mute(three, ['n1'])],
  ['n2 receives nothing from clients', cutClients(['n2'])],
  ['n1 receives nothing from n2 n3, n2 receives nothing from n1', { n1: ['n2', 'n3'], n2: ['n1'] }],
])('a partition reads "%s"', (text, grudge) => {
  expect(partitionText(grudge)).toBe(text);
});
