import { expect, test } from 'vitest';
import { tableOfOps } from './table-rows.ts';
import { ednLines, ednOfMinimal } from './write-table.ts';

const append = { f: 'txn', value: [['append', 'x', 1]] };

test('EDN completes crashed and unfinished operations with info, which Elle needs', () => {
  const table = tableOfOps([
    { process: 0, type: 'invoke', ...append, timeNs: 5 },
    { process: 0, type: 'info', ...append, timeNs: 7 },
    { process: 1, type: 'invoke', f: 'txn', value: [['r', 'x', null]], timeNs: 8 },
    { process: 1, type: 'ok', f: 'txn', value: [['r', 'x', [1]]], timeNs: 9 },
    { process: 2, type: 'invoke', f: 'txn', value: [['append', 'x', 2]], timeNs: 10 },
  ]);
  expect([...ednLines(table)].join('')).toBe(`\
{:index 0, :type :invoke, :process 0, :f :txn, :value [[:append "x" 1]], :time 5}
{:index 1, :type :invoke, :process 1, :f :txn, :value [[:r "x" nil]], :time 8}
{:index 2, :type :ok, :process 1, :f :txn, :value [[:r "x" [1]]], :time 9}
{:index 3, :type :invoke, :process 2, :f :txn, :value [[:append "x" 2]], :time 10}
{:index 4, :type :info, :process 0, :f :txn, :value [[:append "x" 1]], :time 7}
{:index 5, :type :info, :process 2, :f :txn, :value [[:append "x" 2]]}
`);
});

test('a minimal history can be written as EDN, but session lines cannot', () => {
  const lines = [
    '{"process":3,"type":"invoke","f":"write","key":"x","value":1}\n',
    '{"process":3,"type":"ok","f":"write","key":"x","value":1}\n',
  ];
  expect(ednOfMinimal(lines)?.join('')).toBe(`\
{:index 0, :type :invoke, :process 3, :f :write, :value ["x" 1], :time 0}
{:index 1, :type :ok, :process 3, :f :write, :value ["x" 1], :time 1}
`);
  expect(ednOfMinimal(['w(1,2,0,0)\n'])).toBeNull();
});
