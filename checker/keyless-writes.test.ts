import { expect, test, vi } from 'vitest';
import { checkHistory, type HistoryCheckOptions } from './check-history.ts';

type Step = Readonly<{ f: string; input: unknown; output?: unknown; key?: string; type?: string; time?: number }>;

/** Each step has a process of its own, and ends before the next line. */
function history(...steps: readonly Step[]): readonly Readonly<Record<string, unknown>>[] {
  return steps.flatMap(({ f, input, output = input, type = 'ok', key, time }, process) => [
    { process, type: 'invoke', f, value: input, ...(key && { key }), ...(time && { time }) },
    { process, type, f, value: output, ...(key && { key }), ...(time && { time: time + 1 }) },
  ]);
}

test('a write without a key may explain a read that follows it only in time', () => {
  const events = history(
    { f: 'write', key: 'x', input: 1, time: 1 },
    { f: 'read', key: 'x', input: null, output: 5, time: 30 },
    { f: 'write', input: 5, time: 10 },
  );
  expect(() => checkHistory(events)).toThrow(expect.objectContaining({ code: 'HISTORY_MALFORMED' }));
});

test('a failed cas without a key is refused only if failures count', () => {
  const events = history(
    { f: 'write', key: 'x', input: 1 },
    { f: 'read', key: 'x', input: null, output: 1 },
    { f: 'cas', input: [0, 1], type: 'fail' },
  );
  expect(() => checkHistory(events, { model: 'etcd-cas', initial: 0 })).toThrow('a failed cas, has no key');
  expect(checkHistory(events, { model: 'register', initial: 0 }).kind).toBe('valid');
});

test.each([
  ['pairs', ['x', 1], ['y', 2], ['x', 1], 'one register that holds pairs'],
  ['maps', { x: 1 }, { y: 2 }, { x: 1, y: 2 }, 'two models fit'],
])(
  '%s that may have keys are refused at every level, and no violation is announced',
  (_what, one, two, output, error) => {
    const events = history({ f: 'write', input: one }, { f: 'write', input: two }, { f: 'read', input: null, output });
    const onInvalid = vi.fn<NonNullable<HistoryCheckOptions['onInvalid']>>();
    const ofOneProcess = events.map((event) => Object.assign({}, event, { process: 0 }));
    expect(() => checkHistory(ofOneProcess, { consistency: 'sequential', explain: true, onInvalid })).toThrow(error);
    expect(onInvalid).not.toHaveBeenCalled();
  },
);

test('at every level, a list differs from its text', () => {
  const events = history({ f: 'write', input: [1] }, { f: 'read', input: null, output: '[1]' });
  expect(checkHistory(events, { model: 'register', consistency: 'serializable' }).kind).toBe('invalid');
});

test('a history that only lacks linearizability announces no violation of a weaker level', () => {
  const events = history(
    { f: 'write', input: 1 },
    { f: 'write', input: 1 },
    { f: 'write', input: 2 },
    { f: 'read', input: null, output: 1 },
  );
  const onInvalid = vi.fn<NonNullable<HistoryCheckOptions['onInvalid']>>();
  expect(checkHistory(events, { consistency: 'causal', onInvalid }).kind).toBe('unknown');
  expect(onInvalid).not.toHaveBeenCalled();
});
