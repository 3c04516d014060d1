import { expect, test } from 'vitest';
import { asValue, type JournalRecord, roundOf } from '#cluster-node';
import { eventsAround } from './around.ts';
import { diagramRows } from './diagram-row.ts';

test('the diagram of an instance shows its vote, even if the node wrote many other votes with it', () => {
  const value = asValue('["c1",1,1,"write","x",1]');
  const records = [1, 2, 3, 4, 5, 6].map(
    (instance): JournalRecord => ({ kind: 'vote', instance, round: roundOf(1, 0, 0), value }),
  );
  const written = { atMs: 1, eventNumber: 1, kind: 'durable', node: 0, records, checksum: 0 } as const;
  const rows = diagramRows(eventsAround([written], { kind: 'instance', instance: 5 }, false), ['n1', 'n2', 'n3']);
  expect(JSON.stringify(rows)).toContain('on disk: vote in instance 5: ');
});
