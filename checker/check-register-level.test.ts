import { expect, test } from 'vitest';
import { checkHistory, type HistoryCheckOptions } from './check-history.ts';
import { historyOf } from './testing/history-of.ts';
import { randomNumbers } from './testing/random-numbers.ts';

/** Operations that follow each other, as `PROCESS OUTCOME KEY:F VALUE`. */
function kindOf(steps: readonly string[], consistency: string, options: HistoryCheckOptions = {}): string {
  const lines = steps.flatMap((step) => [step.replace(/ \w+ /, ' invoke ').replace(/read .*/, 'read'), step]);
  return checkHistory(historyOf(lines.join('\n')), { consistency, ...options }).kind;
}

const written = ['0 ok a:write 1', '0 ok b:write 1'];

test('a late read is causal, and an effect before its cause is not', () => {
  const late = [...written, '1 ok a:read null', '1 ok b:read 1'];
  const levels = ['causal', 'sequential', 'linearizable', 'strict-serializable'];
  expect(levels.map((level) => kindOf(late, level))).toEqual(['valid', 'valid', 'invalid', 'invalid']);
  expect(kindOf([...late, '1 ok a:read null'], 'causal', { explain: true })).toBe('invalid');
  expect(kindOf(late, 'causal', { hasRealTime: false })).toBe('valid');
});

test.each<[string, string, readonly string[], HistoryCheckOptions?]>([
  ['a value from nowhere', 'invalid', ['0 ok write 1', '1 ok read 7']],
  ['a read of a failed write', 'invalid', ['0 fail write 1', '1 ok read 1']],
  ['a read of a crashed write', 'valid', ['0 info write 1', '1 ok read 1']],
  ['a crashed cas that was possible', 'valid', ['0 ok write 1', '1 info cas [1,2]', '2 ok read 2']],
  ['a crashed cas that was impossible', 'invalid', ['0 ok write 1', '1 info cas [7,2]', '2 ok read 2']],
  ['a repeated value in a linearizable history', 'valid', ['0 ok write 1', '1 ok write 1', '2 ok read 1']],
  ['a stale read of a repeated value', 'unknown', ['0 ok write 1', '1 ok write 1', '1 ok write 2', '1 ok read 1']],
  ['a read after a deletion', 'valid', ['0 ok write 1', '0 ok write null', '0 ok read null']],
  ['a late read of the initial value', 'valid', ['0 ok write 1', '1 ok read 0'], { initial: 0 }],
  ['a read of null despite an initial value', 'invalid', ['0 ok write 1', '1 ok read null'], { initial: { x: 0 } }],
  [
    'maps as values',
    'invalid',
    ['0 ok write {"a":1}', '0 ok write {"a":2}', '0 ok read {"a":1}'],
    { model: 'register' },
  ],
  ['the strings of a store', 'valid', ['0 ok put "a"', '0 ok put "b"', '1 ok get "a"']],
  ['a failed cas that saw its value', 'unknown', ['0 ok write 1', '0 fail cas [1,2]'], { model: 'etcd-cas' }],
])('%s is %s at the level causal', (_what, kind, steps, options) => {
  expect(kindOf(steps, 'causal', options)).toBe(kind);
});

type Step = Readonly<{ process: number; type: string; key: string; f: string; from: number | null; to: number | null }>;

/** Whether some order that keeps the order of each process is legal. A crashed operation is the last of its process, and optional. */
function isSequential(steps: readonly Step[], state: Readonly<Record<string, number | null>> = {}): boolean {
  if (steps.every(({ type }) => type !== 'ok')) return true;
  return steps.some((step, place) => {
    const { process, type, key, f, from, to } = step;
    if (steps.findIndex((other) => other.process === process) !== place) return false;
    const rest = steps.toSpliced(place, 1);
    if (type === 'fail') return isSequential(rest, state);
    if (f !== 'write' && (state[key] ?? null) !== from) return false;
    return isSequential(rest, f === 'read' ? state : { ...state, [key]: to });
  });
}

test('no verdict on sequential consistency disagrees with brute force, and distinct values always get one', () => {
  const counts = { valid: 0, invalid: 0, unknown: 0 };
  for (let seed = 1; seed <= 600; seed++) {
    const random = randomNumbers(seed);
    const pick = <Item>(first: Item, ...others: Item[]): Item => [first, ...others][random(others.length + 1)] ?? first;
    const isDistinct = seed % 2 === 0;
    const processes = [0, 1];
    const steps: Step[] = [];
    for (let place = 0; place < 6; place++) {
      const [client, key, type] = [pick(0, 1), pick('a', 'a', 'b'), pick('ok', 'ok', 'ok', 'ok', 'info', 'fail')];
      const from = pick(null, ...steps.filter((step) => step.key === key && step.f !== 'read').map(({ to }) => to));
      const to = isDistinct ? place : pick(null, 1, 2);
      steps.push({ process: processes[client] ?? 0, type, key, f: pick('read', 'write', 'cas'), from, to });
      if (type === 'info') processes[client] = place + 2;
    }
    if (!steps.some(({ f, type }) => f === 'read' && type === 'ok')) continue;
    const lines = steps.map(({ process, type, key, f, from, to }) => {
      const value = f === 'cas' ? [from, to] : f === 'read' ? from : to;
      return `${process} ${type} ${key}:${f} ${JSON.stringify(value)}`;
    });
    const kind = kindOf(lines, 'sequential');
    if (kind === 'valid' || kind === 'invalid' || kind === 'unknown') counts[kind] += 1;
    if (isDistinct || kind !== 'unknown')
      expect(kind, lines.join('; ')).toBe(isSequential(steps) ? 'valid' : 'invalid');
  }
  expect(Math.min(counts.valid, counts.invalid)).toBeGreaterThan(50);
});
