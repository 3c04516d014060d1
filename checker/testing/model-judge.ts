import { isDeepStrictEqual } from 'node:util';
import type { HistoryEvent } from '../history/op.ts';
import type { Choice } from '../self-test/shuffled.ts';
import { randomNumbers } from './random-numbers.ts';

/** The definition of a model, written a second time. It shares no code with the checker, not even the steps of the model. */
export type ModelJudge<State = unknown> = {
  readonly initial: State;
  /** The requests from which one is drawn. `value` is unique in every second history. `id` always is. */
  requests(drawn: Readonly<{ id: number; value: number; other: number }>): readonly Step[];
  /** A request that ends each history. */
  readonly last?: Step;
  /** What a correct object does. Without an output it repeats the input. Null: it refuses the request. */
  perform(state: State, call: Call): readonly [state: State, output?: unknown] | null;
  /** Whether a call that ended in `fail` shows that the object refused it. */
  isRefusal?(call: Call): boolean;
  /** Wrong answers, in addition to those that come from a wrong state. */
  garbled?(call: Call): readonly unknown[];
  /** The documented rule of a checker that promises less than linearizability. */
  allows?(calls: readonly Call[]): boolean;
  /** Whether the history ends as the rule demands. Otherwise the rule may accuse a correct object. */
  presumes?(calls: readonly Call[]): boolean;
  /** Legal operations with a fresh number, which grows with time. They excuse nothing before or after a history. */
  padding(fresh: number, isAfter: boolean): readonly Step[];
  /** `none`: the padding leaves no trace, so it also fits into a history. `elements`: later reads list its values. */
  readonly trace?: 'none' | 'elements';
};

/** A request, and its answer if that is known and differs from the input. */
export type Step = readonly [f: string, input: unknown, output?: unknown];

/** An operation. Its `end` is infinite if its outcome is unknown. */
export type Call = Readonly<{
  process: number;
  key: string;
  f: string;
  input: unknown;
  output: unknown;
  type: 'ok' | 'fail' | 'info';
  start: number;
  end: number;
}>;

/** Growing numbers, such as revisions, start here. That leaves room for padding below them. */
export const base = 1_000_000;

/** Tries every order of the calls, and every selection of those with an unknown outcome. */
export function hasLegalOrder(judge: ModelJudge, calls: readonly Call[]): boolean {
  const canEnd = (state: unknown, rest: readonly Call[]): boolean =>
    rest.every(({ type }) => type === 'info') ||
    rest.some((call, place) => {
      if (rest.some(({ end }) => end < call.start)) return false;
      const result = judge.perform(state, call);
      if (result === null) return call.type === 'fail' && canEnd(state, rest.toSpliced(place, 1));
      const [next, output = call.input] = result;
      const fits = call.type === 'info' || (call.type === 'ok' && isDeepStrictEqual(output, call.output));
      return fits && canEnd(next, rest.toSpliced(place, 1));
    });
  return canEnd(
    judge.initial,
    calls.filter((call) => call.type !== 'fail' || judge.isRefusal?.(call) === true),
  );
}

/** Up to nine overlapping calls. Some answers are garbled, or come from a state that any of the calls have made, even failed or later ones. */
export function randomCalls(judge: ModelJudge, seed: number): readonly Call[] {
  const pick = randomNumbers(seed);
  const planned = plannedCalls(judge, pick);
  const after = (from: unknown, call: Call): unknown => (judge.perform(from, call) ?? [from])[0];
  let state = judge.initial;
  return planned.map((call): Call => {
    const seen = pick(3) > 0 ? state : planned.filter(() => pick(2) === 0).reduce(after, judge.initial);
    if (call.type === 'ok' || (call.type === 'info' && pick(2) === 0)) state = after(state, call);
    if (call.type !== 'ok') return call;
    const result = judge.perform(seen, call);
    if (result === null) return { ...call, type: 'fail' };
    const [, output = call.input] = result;
    const [answer = output] = judge.garbled?.({ ...call, output }).slice(pick(12)) ?? [];
    return { ...call, output: answer };
  });
}

/** The call with the number `id` runs at the time `100 * id`. No two events have the same time. */
function plannedCalls(judge: ModelJudge, pick: Choice): readonly Call[] {
  const [count, overlap, isUnique] = [3 + pick(7), 1 + pick(3), pick(2) === 0];
  const calls: Call[] = [];
  for (let id = 1; id <= count; id++) {
    const requests = judge.requests({ id, value: isUnique ? (id * 4) % 11 : 1 + pick(3), other: 1 + pick(4) });
    const [f = '', input] = (id === count ? judge.last : undefined) ?? requests[pick(requests.length)] ?? [];
    const type = (['fail', 'info'] as const)[pick(8)] ?? 'ok';
    const start = 100 * (id - pick(overlap)) - id;
    const end = type === 'info' ? Infinity : 100 * (id + pick(overlap)) + id;
    const busy = new Set(calls.filter((call) => call.end > start).map((call) => call.process));
    let process = pick(2);
    while (busy.has(process)) process += 1;
    calls.push({ process, key: 'k', f, input, output: input, type, start, end });
  }
  return calls;
}

/** Adds about `count` operations each before the calls, amid them and after them. Those amid them get another key if they leave a trace. */
export function paddedCalls(judge: ModelJudge, calls: readonly Call[], count: number): readonly Call[] {
  const padding = (at: number, firstFresh: number, key: string): readonly Call[] => {
    const steps: Step[] = [];
    for (let fresh = firstFresh; steps.length < count && fresh < firstFresh + count; fresh++)
      steps.push(...judge.padding(fresh, fresh > base));
    return steps.map(([f, input, output = input], place) => {
      const start = at + place / steps.length;
      return { process: 100, key, f, input, output, type: 'ok', start, end: start + 0.5 / steps.length };
    });
  };
  const before = padding(-1000, 100, 'k');
  const withElements = (call: Call): Call =>
    Array.isArray(call.output) ? { ...call, output: [...before.map(({ input }) => input), ...call.output] } : call;
  return [
    ...before,
    ...(judge.trace === 'elements' ? calls.map(withElements) : calls),
    ...padding(250, base / 2, judge.trace === 'none' ? 'k' : 'other'),
    ...padding(2000, 2 * base, 'k'),
  ];
}

/** The calls as a history. A client gives up on an unknown outcome at once, long before the call may take effect. */
export function eventsOfCalls(calls: readonly Call[]): readonly HistoryEvent[] {
  return calls
    .flatMap(({ process, key, f, input, output, type, start, end }) => [
      { at: start, event: { process, type: 'invoke' as const, f, key, value: input } },
      { at: type === 'info' ? start + 0.5 : end, event: { process, type, f, key, value: output } },
    ])
    .sort((one, other) => one.at - other.at)
    .map(({ event }) => event);
}
