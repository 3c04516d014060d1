import { expect, test } from 'vitest';
import { seededRng } from '#foundation';
import { drive, usualOptions } from '../testing/drive.ts';
import { publishAndWatch } from './publish-and-watch.ts';

/** The nodes that each subscriber visits, in order. */
function routes(processes: number, downNode?: string): readonly string[] {
  const ops = drive(publishAndWatch(usualOptions.nodes), {
    processes,
    rng: seededRng(1),
    opTimeNs: 50e6,
    opsMax: processes * 100,
    outcome: ({ node }) => ({ type: node !== undefined && node === downNode ? 'fail' : 'ok', value: [] }),
  });
  const watches = Map.groupBy(
    ops.filter(({ f }) => f === 'watch'),
    ({ process }) => process,
  );
  return [...watches.values()].map((own) =>
    own.flatMap(({ node }, place) => (node === own[place - 1]?.node ? [] : [node])).join(' '),
  );
}

test('each node keeps one subscriber, and a further one goes from node to node', () => {
  expect(routes(6)).toEqual(['n1', 'n2', 'n3']);
  expect(routes(12)).toEqual(['n1', 'n2', 'n3', 'n1 n2 n3']);
  expect(routes(2)).toEqual(['n1 n2 n3']);
});

test('a subscriber whose node fails resumes at the next one, and tries its own again later', () => {
  expect(routes(6, 'n2')).toEqual(['n1', expect.stringMatching(/^n2 n3 n2 n3/), 'n3']);
});

test('the subscriber that goes from node to node goes back at every second move', () => {
  const ops = drive(publishAndWatch(usualOptions.nodes), {
    processes: 2,
    rng: seededRng(1),
    opTimeNs: 50e6,
    opsMax: 400,
    outcome: ({ f, value }) => ({ type: 'ok', value: f === 'watch' ? [[afterOf(value) + 1, 0]] : 1 }),
  });
  const watches = ops.filter(({ f }) => f === 'watch');
  const arrivals = watches.filter(({ node }, place) => node !== watches[place - 1]?.node);
  expect(arrivals.map(({ value }) => afterOf(value))).toEqual([0, 40, 40, 80, 80]);
});

function afterOf(request: unknown): number {
  return (request as Readonly<{ after: number }>).after;
}
