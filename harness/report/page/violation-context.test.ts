import { expect, test } from 'vitest';
import { factsOfAGoodRun, goodWindow } from '../../judge/testing/facts-of-a-good-run.ts';
import { faultContext, violationContext } from './violation-context.ts';

const windows = [goodWindow({ number: 1, text: 'kill n2', startMs: 1000, endMs: 2000 })];

test('an alarm is placed after the last fault, with a note that no operation shows a violation', () => {
  const facts = factsOfAGoodRun({ windows, alarms: [{ node: 'n2', message: 'forgot a vote (at 2.50 s)' }] });
  expect([...violationContext(facts), ...faultContext(facts, { startMs: [], isBlamed: [] }, null)]).toEqual([
    expect.stringContaining('no operation shows a violation'),
    'The violation was at 2.50 s, after window 1 (kill n2, 1.00 s to 2.00 s).',
  ]);
});

test('offending operations are placed in the fault windows in which they began', () => {
  const sentences = faultContext(factsOfAGoodRun({ windows }), { startMs: [10, 900, 1500], isBlamed: [0, 1, 1] }, null);
  expect(sentences.at(-1)).toMatch('between 0.90 s and 1.50 s. Active at the time: window 1');
  expect(sentences.at(-1)).not.toMatch('Healing began');
  const later = faultContext(factsOfAGoodRun({ windows }), { startMs: [1500, 2500], isBlamed: [1, 1] }, null);
  expect(later.at(-1)).toMatch('Healing began before the last operation');
});

test('a violation between the injection of a fault and its first proof is placed in that window', () => {
  const slowlyProved = [
    goodWindow({ number: 1, text: 'kill n2', injectedMs: 400, startMs: 1000, endMs: 2000 }),
    goodWindow({ number: 2, text: 'kill n3', injectedMs: 3000, startMs: 3500, endMs: 4000 }),
  ];
  const at = (ms: number): string =>
    faultContext(factsOfAGoodRun({ windows: slowlyProved }), { startMs: [ms], isBlamed: [1] }, null).join(' ');
  expect(at(300)).toMatch('before the first window');
  expect(at(700)).toMatch('Active at the time: window 1 (kill n2, 0.40 s to 2.00 s). One run');
  const armed = factsOfAGoodRun({ windows: slowlyProved.map((window) => ({ ...window, kind: 'crash' as const })) });
  expect(faultContext(armed, { startMs: [700], isBlamed: [1] }, null).join(' ')).toMatch(
    /1.00 s to 2.00 s\). The injection of window 1 began at 0.40 s/,
  );
  expect(at(1500)).not.toMatch('injection');
  expect(at(2500)).toMatch('after window 1');
  expect(at(3200)).toMatch('Active at the time: window 2');
});

test('a fault is needed only if shrinking has shown it', () => {
  const both = [...windows, goodWindow({ number: 2, text: 'pause n2', startMs: 3000, endMs: 4000 })];
  const textOf = (facts: Parameters<typeof factsOfAGoodRun>[0], needed: readonly number[] | null): string =>
    faultContext(factsOfAGoodRun(facts), { startMs: [1500, 3500], isBlamed: [1, 1] }, needed).join(' ');
  expect(textOf({ windows: both }, [1])).toMatch(/^Needed: window 1 .* Active at the time: window 2 /);
  expect(textOf({ windows: both }, [1, 2])).not.toMatch('Active at the time');
  expect(textOf({ windows: both }, [])).not.toMatch(/needed/i);
  expect(textOf({ windows: [] }, [])).toMatch('no fault is needed');
  expect(textOf({ windows: [] }, null)).toBe('The run had no faults.');
});
