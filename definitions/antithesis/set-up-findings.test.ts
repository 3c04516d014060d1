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
  const setUp = {
    commands,
    ignored: [],
    ended: [],
    overdue: [0],
    secondHalf: { fromNs: 0, hasDriverAssertion: true },
    ...seen,
  };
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

test('the record says which command took too long, whatever its error says', () => {
  const ops = [op('anytime_look', 'ok'), { ...op('singleton_driver_all', 'info'), error: 'stopped' }];
  expect(found(ops, { overdue: [0] })).toEqual([expect.stringContaining('was stopped; raise --time-limit')]);
});

test.each([
  ['first_a ok, FAULT, parallel_driver_a info', 'no driver succeeded;'],
  [
    'FAULT, parallel_driver_a ok, anytime_a ok, parallel_driver_a info, eventually_a ok',
    'no driver succeeded in the second',
  ],
  ['parallel_driver_a fail, finally_a ok', 'no driver succeeded'],
  ['singleton_driver_a ok, FAULT', 'no test command succeeded after the faults began'],
  ['anytime_a ok, FAULT, anytime_a info', 'no anytime_ command succeeded'],
  ['singleton_driver_a ok, FAULT, finally_a ok', null],
  ['FAULT, parallel_driver_a info, parallel_driver_a ok, parallel_driver_a info', null],
])('a driver has to be seen at work late in the test: %s', (history, doubt) => {
  const ops = history.split(', ').map((text, timeNs): Op => {
    const [f = '', end] = text.split(' ');
    const type = end === 'ok' || end === 'fail' ? end : 'info';
    return f === 'FAULT' ? { ...op('pause', type), process: 'nemesis' } : { ...op(f, type), timeNs };
  });
  const seen = { commands: ops.map(({ f: name }) => ({ service: 'client', template: 'main', name })) };
  expect(found(ops, { ...seen, secondHalf: { fromNs: 2, hasDriverAssertion: false } }, { assertions: [held] })).toEqual(
    doubt === null ? [] : [expect.stringContaining(`unknown: ${doubt}`)],
  );
  expect(found(ops, { ...seen, secondHalf: { fromNs: 2, hasDriverAssertion: true } })).toEqual([]);
});

test('services that end with status 0 are named, unless they are jobs, and so are mistyped commands', () => {
  expect(found(whole, { ended: ['a', 'client', 'job'], ignored: ['main/driver_old'] })).toEqual([
    'unknown: client exited with status 0, so its test commands could not go on; keep it running',
    'valid: a exited with status 0, and stayed down',
    'valid: main/driver_old has no known prefix, so it never runs',
  ]);
});
