import { expect, test } from 'vitest';
import { checkHistory, type HistoryVerdict } from '../check-history.ts';
import { explanationForms } from '../explain/explanation.ts';

type Step = readonly [f: string, value: unknown, more?: object];

const broadcast = (element: number, type = 'ok'): Step => ['broadcast', element, { type }];
const read = (...elements: readonly number[]): Step => ['read', elements];
const finalRead = (...elements: readonly number[]): Step => ['read', elements, { 'final?': true }];
const sent = [broadcast(1), broadcast(2)];

function verdictOf(steps: readonly Step[], model?: string): HistoryVerdict {
  const events = steps.flatMap(([f, value, more], process) => [
    { process, f, value: f === 'read' ? null : value, ...more, type: 'invoke' },
    { process, f, value, type: 'ok', ...more },
  ]);
  return checkHistory(events, { model, explain: true });
}

test.each<readonly [string, string, readonly Step[]]>([
  ['valid', 'reads that lag', [...sent, read(), read(2), finalRead(1, 2), finalRead(2, 1)]],
  ['valid', 'an element that is read twice', [...sent, finalRead(1, 2, 2)]],
  ['valid', 'an unanswered broadcast that never arrives', [...sent, broadcast(3, 'info'), finalRead(1, 2)]],
  ['invalid', 'a last final read that lacks an element', [...sent, finalRead(1, 2), finalRead(1)]],
  ['invalid', 'an earlier final read that lacks an element', [...sent, finalRead(1), finalRead(1, 2)]],
  ['invalid', 'an element that disappears', [...sent, read(1, 2), read(1)]],
  ['invalid', 'an element from nowhere', [...sent, finalRead(1, 2, 3)]],
  ['unknown', 'no read', sent],
])('is %s with %s', (kind, _what, steps) => {
  expect(verdictOf(steps)).toMatchObject({ kind, model: 'broadcast' });
});

test('set-full takes a broadcast for an add, and lets the last read decide', () => {
  expect(verdictOf([...sent, finalRead(1), finalRead(1, 2)], 'set-full').kind).toBe('valid');
  expect(verdictOf([...sent, finalRead(1, 2), finalRead(1)], 'set-full').kind).toBe('invalid');
});

test('the minimal history is one of broadcasts, and invalid too', () => {
  const { explanations = [] } = verdictOf([...sent, finalRead(1), finalRead(1, 2)]);
  const events = (explanationForms(explanations)?.minimal ?? []).map((line): object => JSON.parse(line));
  expect(events).toHaveLength(4);
  expect(checkHistory(events)).toMatchObject({ kind: 'invalid', model: 'broadcast' });
});
