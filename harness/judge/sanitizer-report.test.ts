/** The reports were recorded with GCC 12 and Go 1.19. */

import { mkdtempDisposableSync, readFileSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { logTail } from '#harness/cluster/testing';
import { causeOf } from '#harness/report';
import { entriesFor } from '#harness/search/testing';
import { equalNodes } from '#nemesis';
import { preparePaxosRun } from '../../cluster-node/system/plan/prepare-paxos-run.ts';
import { auditLogs } from '../../definitions/audit/audit-logs.ts';
import { fingerprintOf } from './failure/fingerprint.ts';
import type { Violation } from './failure/violation.ts';
import { withCrashes } from './read-crashes.ts';
import { factsOfAGoodRun } from './testing/facts-of-a-good-run.ts';
import { findings } from './verdict-table.ts';

const plan = preparePaxosRun('register', { seed: '7', nodes: '3' });

function recorded(name: string): string {
  return readFileSync(join(import.meta.dirname, `testing/sanitizers/${name}.txt`), 'utf8');
}

/** `code`: the node exits with it after this log. */
async function violationsIn(text: string, code?: number): Promise<readonly Violation[]> {
  using folder = mkdtempDisposableSync(join(tmpdir(), 'ballotproof-reports-'));
  const log = join(folder.path, 'node.log');
  writeFileSync(log, text);
  const files = [{ node: 'n1', log, journal: null, trace: null }];
  const audit = await auditLogs(files, { ...equalNodes(['n1']), alarms: [], allowedAlarms: [], faults: [], ops: [] });
  const unexpectedExits =
    code === undefined
      ? []
      : [{ node: 'n1', exit: { code }, status: `exited with status ${code}`, logTail: await logTail(log, 5) }];
  const good = factsOfAGoodRun({ isExitViolation: true, unexpectedExits });
  const facts = withCrashes({ ...good, system: { ...good.system, findings: audit.findings } }, files, []);
  return causeOf({ verdict: 'invalid', findings: findings(facts), facts, plan }, { ops: [], logs: null, needed: null })
    .violations;
}

async function kindsIn(text: string, code?: number): Promise<readonly string[]> {
  return (await violationsIn(text, code)).map(({ kind }) => kind.replace(/^sanitizer /, ''));
}

const races = ['data race on hits in count and put', 'data race on size in put and trim'];

test.each(
  Object.entries({
    races,
    'races-reversed': races,
    'cpp-race': ['data race in add < operator and size < main'],
    'go-race': ['data race in main.store.get < main.main.func and main.store.put < main.main.func'],
    'lock-order': ['lock-order-inversion in back < main and forth < main'],
    'use-after-free': ['heap-use-after-free in drop < main and get < main'],
    overflow: ['heap-buffer-overflow in get < main'],
    'undefined-with-stacks': ['signed integer overflow in add < main', 'signed integer overflow in grow < main'],
  }),
)('%s is named by its stacks, also with other numbers and behind a prefix', async (name, kinds) => {
  const text = recorded(name);
  expect(await kindsIn(text)).toEqual(kinds);
  expect(await kindsIn(text.replaceAll(/[1-8]/g, '9'))).toEqual(kinds);
  expect(await kindsIn(text.replaceAll(/^/gm, '[store] '))).toEqual(kinds);
});

test.each(['undefined', 'stripped-races'])('%s has no functions, and is still two findings', async (name) => {
  expect(await kindsIn(recorded(name))).toHaveLength(2);
});

test('the sentence has both sides of a race, also if another thread logs between them', async () => {
  const [first] = await violationsIn(recorded('races').replaceAll('\n', '\nINFO request #1 served\n'));
  expect(first?.sentence).toContain(
    'data race on hits: read in put (bugs.c:6) < serve, and write in count (bugs.c:8) < tidy',
  );
});

test.each([
  ['use-after-free', 1],
  ['races', 66],
  ['undefined-with-stacks', 1],
])('the exit that %s causes is no further finding, but another exit is', async (name, code) => {
  const text = recorded(name).replace(/^ThreadSanitizer: reported.*/m, '');
  const kinds = await kindsIn(text);
  expect((await kindsIn(text, code)).toSorted()).toEqual(kinds);
  expect(await kindsIn(`${text}FATAL no disk\n`, 3)).toEqual(['crash FATAL no disk', ...kinds]);
});

test.each([
  ['races', 'a data race in a log WARNING ThreadSanitizer data race pid', undefined],
  ['races', 'a data race in a log WARNING ThreadSanitizer data race pid in put < serve', undefined],
  ['use-after-free', 'crash ABORTING', 1],
])('%s is still known by the earlier kind "%s"', async (name, kind, code) => {
  const known = [`${fingerprintOf({ kind }, 'kv')}-no-fault`];
  const violations = await violationsIn(recorded(name), code);
  expect(violations.map((one) => entriesFor(one, 'kv', known))[0]).toHaveLength(1);
});

test('a known race covers no other', async () => {
  const known = [fingerprintOf({ kind: `sanitizer ${races[0]}` }, 'kv')];
  expect((await violationsIn(recorded('races'))).map((one) => entriesFor(one, 'kv', known).length)).toEqual([1, 0]);
});
