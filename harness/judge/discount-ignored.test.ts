import { expect, test } from 'vitest';
import type { ComposeFile } from '#harness/cluster';
import { type ComposeService, ignoredSettings } from '#harness/cluster/testing';
import type { RunPlan } from '#harness/plan';
import { causeOf } from '#harness/report';
import { discountIgnored } from './discount-ignored.ts';
import type { FaultWindow } from './fault-windows.ts';
import { finalVerdict } from './final-verdict.ts';
import { reasonIdOf } from './rules.ts';
import type { RunFacts } from './run-facts.ts';
import { factsOfAGoodRun } from './testing/facts-of-a-good-run.ts';
import { findings } from './verdict-table.ts';

const exitOf = (node: string): Partial<RunFacts> => ({
  isExitViolation: true,
  unexpectedExits: [{ node, exit: { code: 1 }, status: 'exited with status 1', logTail: '' }],
});
const loss: Partial<RunFacts> = {
  verdicts: [{ checker: 'set', verdict: { kind: 'invalid', evidence: ['7 is lost'] } }],
};
const failures = {
  loss,
  outage: { final: { wanted: 3, ok: 0, waitedMs: 30_000 } },
  'own exit': exitOf('db'),
  'other exit': exitOf('api'),
  'own exit and loss': { ...exitOf('db'), ...loss },
};
type Failure = keyof typeof failures;

/** `db` has the settings. `fault` is written as in `--nemesis`. */
function judged(db: ComposeService, fault: string, failure: Failure, check = ''): ReturnType<typeof discountIgnored> {
  const [, kind, variant, node] = /(\w+):?(.*)@(.*)/.exec(fault) ?? [];
  const window = { fault: { kind, variant, nodes: [node] } } as unknown as FaultWindow;
  const file = { services: { db }, volumes: { run: { driver_opts: { type: 'tmpfs' } } } } as unknown as ComposeFile;
  const facts = factsOfAGoodRun(failures[failure]);
  return discountIgnored({ facts, found: findings(facts) }, ignoredSettings(file, 'db', [check]), [window]);
}

const hook = { pre_stop: [{ command: 'save' }] };
const impatient = { sysctls: ['net.ipv4.tcp_rto_max_ms=1000'] };
const limited = {
  cpus: 1,
  cap_drop: ['ALL'],
  shm_size: '1g',
  ulimits: { nofile: 4096, memlock: -1 },
  sysctls: { 'net.ipv4.tcp_retries2': 3, 'net.ipv4.tcp_tw_reuse': 1 },
};

test.each<[ComposeService, string, readonly Failure[]]>([
  [limited, 'kill:vanish@db', []],
  [hook, 'stop@db', Object.keys(failures) as Failure[]],
  [hook, 'stop@api', []],
  [hook, 'kill@db', []],
  [{ ipc: 'host' }, 'kill@db', Object.keys(failures) as Failure[]],
  [{ ipc: 'host' }, 'power@db', []],
  [impatient, 'kill:vanish@api', ['outage', 'own exit']],
  [impatient, 'kill@api', []],
  [{ read_only: true }, 'kill@db', ['own exit']],
  [{ read_only: true }, 'pause@db', []],
  [{ volumes: ['run:/run'] }, 'power@db', ['own exit']],
  [{ mac_address: '02:00:00:00:00:01' }, 'kill:move@db', ['own exit']],
  [{ mac_address: '02:00:00:00:00:01' }, 'kill@db', []],
])('%j after %s explains only %j', (db, fault, explained) => {
  for (const failure of Object.keys(failures) as Failure[]) {
    const { facts, found } = judged(db, fault, failure);
    expect(finalVerdict(facts, found), failure).toBe(explained.includes(failure) ? 'unknown' : 'invalid');
  }
});

test.each([
  ['curl -f localhost || kill 1', 'unknown'],
  ['curl -f localhost', 'invalid'],
  ['kill -0 1', 'invalid'],
])('with the health check %s, an outage is %s', (check, verdict) => {
  expect(judged({}, 'kill@api', 'outage', check).found[0]?.verdict).toBe(verdict);
});

test('the doubt names the setting and the finding, has a remedy, and keeps a hunt from passing', () => {
  const [first] = judged(hook, 'stop@db', 'loss').found;
  expect(first).toMatchObject({
    isComplaint: true,
    sentence: '"pre_stop" of db, which the simulator ignores, could explain this finding: set: 7 is lost',
  });
  expect(reasonIdOf(first)).toBe('ignoredSetting');
});

test('the first line of a report names the setting, and not only the exit', () => {
  const { facts, found } = judged({ read_only: true }, 'kill@db', 'own exit');
  const plan = { nodes: ['db'], roles: [] } as unknown as RunPlan;
  const cause = causeOf({ verdict: 'unknown', findings: found, facts, plan }, { ops: [], logs: null, needed: null });
  expect(cause.sentence).toMatch(/^"read_only" of db/);
});
