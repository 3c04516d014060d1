import { expect, test } from 'vitest';
import { cardinalityFamily, parseSetting } from '#quorums';
import { hitNodes } from '../allowed-faults.ts';
import { survivedFaults } from '../survived-faults.ts';
import { NamedQuorums } from './named-quorums.ts';
import { oldDataStages } from './old-data-stages.ts';

test.each([
  ['5/3/3', 'ade', 'bce', 'e'],
  ['5/4/2', 'acde', 'bcde', 'cde'],
  ['5/1/5', 'abcde', 'abcde', 'abcde'],
])('in %s, %s write, %s read, and %s get old data', (setting, writers, readers, shared) => {
  const order = ['a', 'b', 'c', 'd', 'e'];
  const quorums = new NamedQuorums(order, cardinalityFamily(parseSetting(setting)));
  const [copied, ...down] = oldDataStages(quorums, { leader: 'a', order }).map(({ faults }) =>
    faults.flatMap(hitNodes),
  );
  expect(copied?.join('')).toBe(shared);
  expect(down.map((dead) => order.filter((node) => !dead.includes(node)).join(''))).toEqual([writers, '', readers]);
});

test('a hunt does not draw it', () => {
  const drawn = JSON.stringify(survivedFaults(new Set(['known-quorums', 'leader', 'persistence', 'old-data']), []));
  expect(drawn).toContain('tight-classic');
  expect(drawn).not.toContain('old-data');
});
