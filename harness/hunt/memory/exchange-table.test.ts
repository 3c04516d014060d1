import { expect, test } from 'vitest';
import { seededRng } from '#foundation';
import { betweenRoles, ExchangeTable, exchangesSchema } from './exchange-table.ts';

const link = { caller: 'api', callee: 'db', count: 10, synced: 0 };
const exchanges = [
  { ...link, words: 'select' },
  { ...link, words: 'insert into', synced: 10 },
  { ...link, words: 'login', count: 1 },
];

function choice(table: ExchangeTable, outcome: string): readonly string[] {
  return table.choose({ isAllowed: (name) => name.startsWith(`answer:${outcome}:`), others: 1, rng: seededRng(1) });
}

test('a request with an effect comes first, then those without a try, and never one that came only once', () => {
  const table = new ExchangeTable();
  table.learn({ exchanges, episodes: [] });
  expect(choice(table, 'kill')).toEqual(['answer:kill:api:db:insert+into', 'answer:kill:api:db:select']);
  table.learn({ episodes: [{ name: 'answer:kill:api:db:insert+into', isEffective: true, isNovel: false }] });
  const stored = new ExchangeTable(exchangesSchema.parse(JSON.parse(JSON.stringify(table.save()))));
  expect([choice(stored, 'kill')[0], choice(stored, 'lose')[0]]).toEqual([
    'answer:kill:api:db:select',
    'answer:lose:api:db:insert+into',
  ]);
});

test('only requests between two roles count, and those with rare words also count without them', () => {
  const roles = [
    { name: 'api', nodes: ['api1'], servesClients: true },
    { name: 'db', nodes: ['db1', 'db2'], servesClients: false },
  ];
  const seen = ['api1', 'db2'].map((caller) => ({ caller, callee: 'db1', words: 'GET alice', count: 1, synced: 0 }));
  expect(betweenRoles(seen, { nodes: ['api1', 'db1', 'db2'], roles })).toEqual(
    ['GET alice', ''].map((words) => ({ ...link, count: 1, words })),
  );
});
