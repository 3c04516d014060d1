import { existsSync, mkdtempSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { readProcessStat, UsageError } from '#foundation';
import { ProcessEnvironment } from '#harness/cluster/testing';
import { prepareRun } from '#harness/plan';
import type { SystemDefinition } from '../definition.ts';
import { checkedDefinition } from '../schema/checked-definition.ts';
import { testedDefinition } from '../tested-definition.ts';
import { loadText } from '../yaml/testing/load-text.ts';

const serve = `exec ${process.execPath} server.cjs`;
const server = `require('http').createServer((_, answer) => answer.end()).listen(process.argv[2]);`;

/** A definition with a role `db` that has these keys, and a role `api` that notes its start in the file `notes`. */
function project(db: string, lines: readonly string[] = [], files: Readonly<Record<string, string>> = {}) {
  const roles = [
    'roles:',
    `  db: { count: 2, process: exec sleep 60, ${db} }`,
    `  api: { clients: true, after: db, process: "echo api starts >>notes; ${serve} {port}" }`,
  ];
  const definition = loadText([...roles, ...lines, 'operations: { pay: POST /pay }', 'eventually: exit 0'], {
    'server.cjs': server,
    ...files,
  });
  const pathOf = (name: string): string => join(definition.folder ?? '', name);
  return { definition, pathOf, notes: () => readFileSync(pathOf('notes'), 'utf8').trim().split('\n') };
}

/** Starts a cluster and removes it. Returns the folder of its nodes. */
async function started(definition: SystemDefinition, set: readonly string[] = []): Promise<string> {
  const tested = testedDefinition({ name: 'shop', source: './shop.yaml', definition });
  const asked = { environment: 'process', seed: '1', nemesis: 'none', set };
  const { system } = tested.open(prepareRun(Object.keys(definition.workloads)[0] ?? '', asked, tested));
  const directory = mkdtempSync(join(definition.folder ?? '', 'run-'));
  const place = { runId: 'test', directory, seed: 1 };
  await using _cluster = await new ProcessEnvironment().start(system, place, new AbortController().signal);
  return join(directory, 'nodes');
}

const madeIn = (nodes: string): readonly string[] =>
  ['db1', 'db2'].map((node) => readFileSync(join(nodes, node, 'data/made'), 'utf8').trim());

test('"once" serves all nodes and runs, until a setting or a file changes', async () => {
  const { definition, pathOf, notes } = project('once: "sh init.sh {data} {size}"', ['settings: { size: 1 }'], {
    'init.sh': 'echo once >>notes; echo $(cat schema.sql) $2 >$1/made; chmod 700 $1',
    'schema.sql': 'old',
  });
  await started(definition);
  const second = await started(definition);
  expect(madeIn(second)).toEqual(['old 1', 'old 1']);
  expect(statSync(join(second, 'db2/data')).mode & 0o777).toBe(0o700);
  expect(existsSync(join(second, 'api/data/made'))).toBe(false);
  expect(notes()).toEqual(['once', 'api starts', 'api starts']);
  expect(madeIn(await started(definition, ['size=2']))).toEqual(['old 2', 'old 2']);
  writeFileSync(pathOf('schema.sql'), 'new');
  expect(madeIn(await started(definition))).toEqual(['new 1', 'new 1']);
});

test('nodes whose variables differ get results of their own', async () => {
  const { definition } = project('once: "printenv ID >{data}/made", environment: { ID: "{number}" }');
  expect(madeIn(await started(definition))).toEqual(['1', '2']);
});

test.each([
  ['echo no; echo good; exit 3', /^shop: "once" of db1 exited with status 3. Its output ends with: no \/ good$/],
  ['wait', /^shop: "once" of db1 did not end within 1 s; .* It printed nothing.$/],
])('"once" that ends with "%s" is refused, and leaves no process', async (end, message) => {
  const { definition, notes } = project(`once: "setsid sleep 60 & echo $! >>notes; ${end}"`, ['startSeconds: 1']);
  const starting = started(definition);
  await expect(starting).rejects.toThrow(message);
  await expect(starting).rejects.toBeInstanceOf(UsageError);
  expect(notes()).toHaveLength(1);
  await expect.poll(() => readProcessStat(Number(notes()[0]))?.state ?? 'Z').toBe('Z');
});

test('"once" cannot name other nodes', () => {
  expect(() => project('once: "init {api}"')).toThrow('"once" runs before any node exists, so it cannot use {api}');
});

test('a role is prepared before later roles start, and the top level prepares only nodes with clients', async () => {
  const { definition, notes } = project(
    'prepare: "echo {node} $WORD >>notes", environment: { WORD: "it\'s {number}" }',
    ['prepare: { command: "echo top {node} >>notes", at: all }'],
  );
  await started(definition);
  expect(notes()).toEqual(["db1 it's 1", 'api starts', 'top api']);
});

test('a step of a role that fails is reported with the log of that role', async () => {
  const { definition, pathOf } = project('prepare: "echo no table; false"', ['startSeconds: 1']);
  await expect(started(definition)).rejects.toThrow(/"prepare" did not succeed .* no table.* The log of db1 /);
  expect(existsSync(pathOf('notes'))).toBe(false);
});

test('a module has functions for both', async () => {
  const {
    definition: { ready, workloads },
    pathOf,
    notes,
  } = project('port: none');
  const roles: SystemDefinition['roles'] = {
    db: {
      count: 2,
      port: 'none',
      process: () => 'exec sleep 60',
      once: ({ data }) => `ls *.cjs >${data}/made`,
      prepare: async ({ name }) => writeFileSync(pathOf('notes'), `${name}\n`),
    },
    api: { clients: true, after: ['db'], process: ({ port }) => `echo api starts >>notes; ${serve} ${port}` },
  };
  const nodes = await started(
    checkedDefinition({ roles, ready, workloads: { register: workloads['operations'] } }, 'shop.mjs', pathOf('.')),
  );
  expect(madeIn(nodes)).toEqual(['server.cjs', 'server.cjs']);
  expect(notes()).toEqual(['db1', 'api starts']);
});
