import fc from 'fast-check';
import { expect, test } from 'vitest';
import { Agenda, Timer } from './agenda.ts';

const timerCount = 24;
const index = fc.nat(timerCount - 1);
const set = fc.record({ kind: fc.constant('set' as const), index, ns: fc.nat(30) });
const step = fc.oneof(
  { arbitrary: set, weight: 5 },
  { arbitrary: fc.record({ kind: fc.constant('clear' as const), index }), weight: 2 },
  { arbitrary: fc.record({ kind: fc.constant('pass' as const), ns: fc.nat(6) }), weight: 1 },
);

test('timers run as in a sorted list: by their time, and then in the order in which they were set', () => {
  fc.assert(
    fc.property(fc.array(step, { maxLength: 200, size: 'max' }), (steps) => {
      const agenda = new Agenda();
      const ran: number[] = [];
      const timers = Array.from({ length: timerCount }, (_, at) => new Timer(() => ran.push(at)));
      let list: Readonly<{ index: number; atNs: number }>[] = [];
      for (const one of [...steps, { kind: 'pass', ns: 30 } as const]) {
        if (one.kind === 'pass') {
          agenda.nowNs += one.ns;
          agenda.runDue();
          expect(ran.splice(0)).toEqual(list.filter(({ atNs }) => atNs <= agenda.nowNs).map((due) => due.index));
          list = list.filter(({ atNs }) => atNs > agenda.nowNs);
        } else {
          const timer = timers[one.index] as Timer;
          list = list.filter((other) => other.index !== one.index);
          if (one.kind === 'clear') agenda.clear(timer);
          else {
            agenda.set(timer, agenda.nowNs + one.ns);
            list = [...list, { index: one.index, atNs: agenda.nowNs + one.ns }].toSorted((a, b) => a.atNs - b.atNs);
          }
        }
        expect(agenda.nextNs).toBe(list[0]?.atNs ?? null);
      }
      expect(timers.filter(({ isSet }) => isSet)).toEqual([]);
    }),
  );
});

test('a timer can set and clear others while it runs', () => {
  const agenda = new Agenda();
  const ran: string[] = [];
  const cleared = new Timer(() => ran.push('cleared'));
  agenda.after(0, () => {
    agenda.clear(cleared);
    agenda.after(0, () => ran.push('now'));
    agenda.after(1, () => ran.push('later'));
  });
  agenda.set(cleared, 0);
  agenda.runDue();
  expect([ran, agenda.nextNs]).toEqual([['now'], 1]);
});

test('time cannot go back', () => {
  const agenda = new Agenda();
  agenda.nowNs = 5;
  expect(() => (agenda.nowNs = 4)).toThrow('time never goes back');
  expect(() => (agenda.nowNs += Number.NaN)).toThrow('time never goes back');
  expect(agenda.nowNs).toBe(5);
});
