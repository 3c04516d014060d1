import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { hiddenLog, type Secrets, writtenLines } from '#foundation';
import { testFolder } from '#foundation/testing';
import { NodeLog } from '#harness/cluster/testing';
import type { CollectedNode } from '#interfaces';
import { auditLogs, type LoggedRun } from './audit-logs.ts';

/** Each part is written by itself. `audit` without secrets is what `check` does. */
function logged(parts: readonly string[], secrets: Secrets, rules: Partial<LoggedRun> = {}) {
  const folder = testFolder('true-readings-');
  const log = join(folder, 'node.log');
  writeFileSync(log, parts.map((part) => hiddenLog(part, secrets, log)).join(''));
  const run = { alarms: [], allowedAlarms: [], roles: [], faults: [], ops: [], ...rules };
  return {
    log,
    stored: () =>
      readdirSync(folder)
        .map((name) => readFileSync(join(folder, name), 'utf8'))
        .join(),
    audit: (known?: Secrets) => auditLogs([{ node: 'n1', log } as CollectedNode], { ...run, secrets: known }),
  };
}

const lost = { alarms: ['/table \\w+ is lost/'] };

test.each([
  ['an alarm', 'demo', ['up\r\ntable demo is lost\r\n'], lost, { alarms: [{ message: 'table [KEY] is lost' }] }],
  ['a line that the next start continues', 'demo', ['table demo is lost', 'up\n'], lost, { alarms: [{}] }],
  ['an allowed alarm', 'demo', ['ERROR in demo\n'], { alarms: ['ERROR'], allowedAlarms: ['in demo'] }, { alarms: [] }],
  ['the name of a secret', 'demo', ['hello demo\n'], { alarms: ['KEY'] }, { alarms: [] }],
  ['a term', '4711', ['leads in 4711\n'], { leaderLog: 'leads in' }, { leaders: [{ term: 4711 }] }],
  [
    'a crash',
    'my-Sanitizer-7',
    ['==5==ERROR: AddressSanitizer: heap-use-after-free\n'],
    {},
    { findings: [{ verdict: 'invalid' }] },
  ],
])('hiding does not change the verdict on %s, now or later', async (_what, KEY, parts, rules, expected) => {
  const { audit, stored } = logged(parts, { KEY }, rules);
  expect(stored()).not.toContain(KEY);
  const first = await audit({ KEY });
  expect(first).toMatchObject(expected);
  expect(await audit()).toEqual(first);
});

test('the hidden lines of a killed run accuse nobody, and do not pass', async () => {
  const { audit } = logged(['ERROR in demo\n'], { KEY: 'demo' }, { alarms: ['ERROR'], allowedAlarms: ['in demo'] });
  expect(await audit()).toMatchObject({ alarms: [], findings: [{ verdict: 'unknown' }] });
});

test('all forms and parts of secrets come back, also where they overlap', () => {
  const secrets = { LONG: 'p@ss wörd/0123456789', FOUND: { value: '6789-abcdef', kind: 'rare' }, PIN: '1' } as const;
  const { LONG } = secrets;
  const lines = [
    `a ${LONG}-abcdef`,
    `b ${encodeURIComponent(LONG)}${LONG.slice(3, 14)}`,
    `c Basic ${btoa('ann:6789-abcdef')}`,
    'PIN=1',
  ];
  const { log } = logged([`${lines.join('\n')}\n`], secrets);
  const shown = readFileSync(log, 'utf8').trimEnd().split('\n');
  expect(shown.filter((line) => lines.includes(line))).toEqual([]);
  expect(shown.flatMap((line) => writtenLines(log, secrets)?.(line))).toEqual(lines);
});

test('claims are read from the true lines', async () => {
  const [line, secrets] = ['{"event":"vote","round":123}', { PIN: '123' }];
  const { log } = logged([`${line}\n`], secrets);
  const parts: unknown = [
    { files: { log }, saveLog: async () => {} },
    { claims: { file: null }, secrets },
  ];
  const output = new NodeLog(...(parts as ConstructorParameters<typeof NodeLog>));
  await output.saveOutput();
  expect(output.lives[0]?.lines).toEqual([line]);
});
