import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { unindentedLog } from '#foundation';
import { testFolder } from '#foundation/testing';
import { renewalOf } from '#harness/search/testing';
import { fingerprintOf } from './failure/fingerprint.ts';
import { type JudgedViolations, type JudgementPart, splitJudgement } from './failure/split-judgement.ts';
import { violationOfKind } from './failure/testing/violation-of-kind.ts';
import { withCrashes } from './read-crashes.ts';
import { factsOfAGoodRun } from './testing/facts-of-a-good-run.ts';
import { findings } from './verdict-table.ts';

function crashAfter(...lines: readonly string[]): JudgementPart {
  const log = join(testFolder('ballotproof-crash-'), 'node.log');
  writeFileSync(log, `${lines.join('\n')}\n`);
  const exit = { node: 'n1', status: 'exited', exit: { code: 1 }, logTail: unindentedLog(lines).join('\n') };
  const seen = factsOfAGoodRun({ isExitViolation: true, unexpectedExits: [exit] });
  const facts = withCrashes(seen, [{ node: 'n1', log }], []);
  const plan = { nodes: ['n1'], roles: [] } as unknown as JudgedViolations['plan'];
  return splitJudgement({ verdict: 'invalid', findings: findings(facts), facts, plan })[0] ?? expect.unreachable();
}

test('a crash in an indented log is named by its error, and an entry with the banner has to be renewed', () => {
  const { kind, aliases, lapsedKinds } = crashAfter('Welcome', '  [ERROR] torn journal', '  [INFO] bye');
  expect([kind, aliases]).toEqual([expect.stringContaining('torn journal'), []]);
  const entry = fingerprintOf({ kind: 'crash Welcome' }, 'kv');
  expect(renewalOf({ ...violationOfKind(kind), lapsedKinds }, 'kv', ['other', entry])).toContain(entry);
});

test('an earlier name with an error still matches', () => {
  const crash = crashAfter('cannot start', '  reading the journal', '  it is torn');
  expect(crash).toMatchObject({ kind: 'crash it is torn', lapsedKinds: [] });
  expect(crash.aliases).toContain('crash cannot start');
});
