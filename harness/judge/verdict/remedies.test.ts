import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { type ReasonId, remedies, remedyPart } from '#foundation';
import { reasonIdOf } from '../rules.ts';
import type { RunFacts } from '../run-facts.ts';
import { factsOfAGoodRun } from '../testing/facts-of-a-good-run.ts';
import { findings } from '../verdict-table.ts';
import { together } from './evidence.ts';
import { evidenceOfVerdict } from './evidence-of-run.ts';
import { verdictOf } from './verdict-of.ts';

test('a remedy is plain text, and only unknown has one', () => {
  expect(remedyPart('unknown', 'noOperation').items).toEqual(['Raise --rate or --time-limit.']);
  expect(remedyPart('invalid', 'noOperation').items).toEqual([]);
});

const stuck = { withoutWrites: { forMs: 20_400, attempts: 90, nodes: ['n3'], lastError: '' }, silentNodes: [] };
const ended = { node: 'n1', status: '', logTail: 'this machine may have been overloaded' };

test.each<[ReasonId, Partial<RunFacts>]>([
  ['unexpectedExit', { unexpectedExits: [ended] }],
  ['backgroundServer', { contradictions: ['the command of n1 has ended, but its port stayed open. It must…'] }],
  ['outOfMemory', { unexpectedExits: [{ ...ended, exit: { signal: 'SIGKILL', memoryLimitBytes: 1 } }] }],
  ['maybeOverloaded', { outages: { ...stuck, isSimulated: false }, hostLoad: 99 }],
  ['maybeStuck', { outages: { ...stuck, isSimulated: false }, hostLoad: 99, isFaultLeft: true }],
  [
    'unpromisedRecovery',
    { outages: { ...stuck, isSimulated: true }, system: { ...factsOfAGoodRun().system, promisesRecovery: false } },
  ],
])('the id %s comes from the facts of a run, and reaches its command in any words', (id, facts) => {
  const reasonId = reasonIdOf(findings(factsOfAGoodRun(facts))[0]);
  for (const isComplaint of [true, false]) {
    const run = evidenceOfVerdict({ verdict: 'unknown', sentence: 'other words', reasonId }, { isComplaint });
    expect(verdictOf({ wanted: [], evidence: together([run]), findings: [] }).reasonId).toBe(id);
  }
});

test('the manual has the table of remedies; "npm run docs:generate" renews it', async () => {
  const page = join(import.meta.dirname, '../../../docs/reference/verdicts.md');
  const sections = Object.entries(remedies).map(([heading, rows]) => {
    const lines = Object.entries(rows).map(([id, remedy]) => `|\`${id}\`|${remedy}|`);
    return `### ${heading}\n\n|id|what to do|\n|---|---|\n${lines.join('\n')}\n`;
  });
  const generated = /(?<=<!-- generated: remedies -->\n)[^]*?(?=<!-- end of generated -->)/;
  const text = readFileSync(page, 'utf8');
  expect(text).toMatch(generated);
  await expect(text.replace(generated, () => `\n${sections.join('\n')}\n`)).toMatchFileSnapshot(page);
});

test('the remedy for an outage that a definition rules out asks for none of its keys', () => {
  expect(remedyPart('unknown', 'maybeStuck').items.join()).not.toMatch(/promisesRecovery|recoverySeconds/);
});
