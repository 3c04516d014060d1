import { expect, test } from 'vitest';
import type { Op, OpType } from '#checker';
import type { HarnessRecord, SeenSetUp } from '#interfaces';
import { setUpFindings } from './set-up-findings.ts';

const commands = ['singleton_driver_all', 'finally_check'].map((name) => ({
  service: 'client',
  template: 'main',
  name,
}));
const killed = 'killed after a wait of 60 s';
const held = {
  node: 'a',
  message: 'm',
  kind: 'always',
  result: 'true',
  mustHit: true,
  place: '',
  details: '',
} as const;

function op(f: string, type: OpType): Op {
  const value = { template: 'main', output: '' };
  return { index: 0, process: 0, timeNs: 0, type, f, value, ...(type === 'info' && { error: killed }) };
}

function found(ops: readonly Op[], seen: Partial<SeenSetUp> = {}, more: Partial<HarnessRecord> = {}): string[] {
  const setUp = { commands, ignored: [], ended: [], ...seen };
  const findings = setUpFindings({ ops, digests: null, alarms: [], setUp, ...more }, ['a', 'b']);
  return findings.map(({ verdict, sentence }) => `${verdict}: ${sentence}`);
}

const whole = [op('singleton_driver_all', 'ok'), op('finally_check', 'ok')];

test('a run whose commands all succeed has no finding', () => {
  expect(found(whole)).toEqual([]);
});

test('a run is unknown if its last command does not run or does not end', () => {
  expect(found([op('anytime_look', 'ok'), op('singleton_driver_all', 'info')])).toEqual([
    `unknown: no eventually_ or finally_ command ran, because main/singleton_driver_all was ${killed}; raise --time-limit`,
  ]);
  expect(found([op('singleton_driver_all', 'ok'), op('finally_check', 'info')])).toEqual([
    `unknown: main/finally_check did not end by itself: ${killed}`,
  ]);
});

test('a driver that never ends tests something only through assertions', () => {
  const [endless, seen] = [[op('singleton_driver_all', 'info')], { commands: commands.slice(0, 1) }];
  expect(found(endless, seen)).toEqual(['unknown: no test command succeeded, and no Always held']);
  expect(found(endless, seen, { assertions: [held] })).toEqual([]);
});

test('services that end with status 0 are named, unless they are jobs, and so are mistyped commands', () => {
  expect(found(whole, { ended: ['a', 'client', 'job'], ignored: ['main/driver_old'] })).toEqual([
    'unknown: client exited with status 0, so its test commands could not go on; keep it running',
    'valid: a exited with status 0, and stayed down',
    'valid: main/driver_old has no known prefix, so it never runs',
  ]);
});
