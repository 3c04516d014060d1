import type { Mapping } from '../history/fields/mapping.ts';
import type { HistoryEvent } from '../history/op.ts';
import { randomNumbers } from './random-numbers.ts';

type Outcome = 'ok' | 'fail' | 'info';
type Json = Record<string, unknown>;

/** Numbers from 0 up to, but not including, 1. */
export type Random = () => number;

export function seededRandom(seed: number): Random {
  const choice = randomNumbers(seed);
  return () => choice(2 ** 30) / 2 ** 30;
}

/** An operation on a register, with times that no other operation has. */
export type Timed = Readonly<{
  process: number;
  f: 'read' | 'write' | 'cas';
  key: string;
  input: unknown;
  output: unknown;
  outcome: Outcome;
  start: number;
  end: number;
}>;

/** A short history with failed and unknown operations. About half are invalid: a read is stale, or sees a failed write. */
export function faultyOperations(random: Random): readonly Timed[] {
  const keys = pick(random, [['x'], ['x', 'y'], ['alpha', 'beta', 'gamma']]);
  const count = pick(random, [3, 5, 8, 14, 30]);
  const wrongAt = random() < 0.6 ? 1 + Math.floor(random() * (count - 1)) : -1;
  const state = new Map<string, unknown>();
  const operations: Timed[] = [];
  for (let at = 0; at < count; at += 1) {
    const key = pick(random, keys);
    const isWrong = at === wrongAt;
    const f = at === 0 ? 'write' : isWrong ? 'read' : pick(random, ['read', 'read', 'write', 'write', 'cas'] as const);
    const held = state.get(key) ?? null;
    const from = random() < 0.7 ? held : 999;
    const drawn = at === 0 || isWrong ? 'ok' : pick(random, ['ok', 'ok', 'ok', 'fail', 'info'] as const);
    const outcome = f === 'cas' && from !== held && drawn === 'ok' ? 'fail' : drawn;
    const hasEffect = outcome === 'ok' || (outcome === 'info' && random() < 0.5);
    if (hasEffect && (f === 'write' || (f === 'cas' && from === held))) state.set(key, at + 1);
    const earlier = operations.filter((each) => each.f === 'write' && each.key === key).map(({ input }) => input);
    const input = f === 'read' ? null : f === 'write' ? at + 1 : [from, at + 1];
    const seen = isWrong ? pick(random, [null, ...earlier, ...earlier.slice(-1)]) : held;
    const output = f !== 'read' ? input : outcome === 'ok' ? seen : null;
    // The operation takes effect at 100 * at + 200, and may overlap with its neighbours.
    const start = 100 * at + pick(random, [190, 190, 60]);
    const end = 100 * at + pick(random, [210, 210, 330]);
    operations.push({ process: at % 4, f, key, input, output, outcome, start, end });
  }
  return operations;
}

/** The operations as events with the project's own names. */
export function plainEvents(operations: readonly Timed[]): readonly HistoryEvent[] {
  return operations
    .flatMap(({ process, f, key, input, output, outcome, start, end }): HistoryEvent[] => [
      { process, type: 'invoke', f, key, value: input, timeNs: start },
      { process, type: outcome, f, key, value: output, timeNs: end },
    ])
    .toSorted((one, other) => (one.timeNs ?? 0) - (other.timeNs ?? 0));
}

/** `mapping`: the options with which the records mean exactly the original; null if the records lose information. */
export type Respelled = Readonly<{ records: readonly Json[]; mapping: Mapping | null }>;

/**
 * The operations as another recorder might write them. No field says anything false. `isUsual`: all names and words are common
 * ones, and tell `fail` from `info`.
 */
export function respelled(operations: readonly Timed[], random: Random, isUsual: boolean): Respelled {
  const cased = pick(random, cases);
  const used = new Set<string>();
  const nameOf = (usual: readonly string[], odd: readonly string[] = []): string => {
    const name = isUsual || random() < 0.85 ? pick(random, usual) : pick(random, [gibberish(random), ...odd]);
    if (used.has(name)) return nameOf([gibberish(random)]);
    used.add(name);
    return cased(name);
  };
  const isEvents = random() < 0.45;
  const names = {
    process: nameOf(['process', 'client', 'client_id', 'thread'], ['who']),
    f: nameOf(['f', 'op', 'operation', 'kind', 'method'], ['verb']),
    key: nameOf(['key', 'k', 'register'], ['id', 'name', 'object', 'path', 'slot']),
    value: nameOf(['value', 'val', 'v'], ['content', 'body', 'number', 'msg']),
  };
  const output = random() < 0.5 ? names.value : nameOf(['output', 'result', 'read_value'], ['got', 'seen', 'answer']);
  const type = nameOf(['type', 'event', 'phase'], ['dir']);
  const time = nameOf(['time', 'ts', 'timestamp', 'time_ns'], ['when', 'clock', 'wall_ms', 'seq']);
  const [usualStart, usualEnd] = pick(random, [
    ['start', 'end'],
    ['call', 'return'],
    ['invoke_ns', 'complete_ns'],
    ['started_at', 'finished_at'],
  ] as const);
  const start = nameOf([usualStart], ['lo']);
  const end = nameOf([usualEnd], ['hi']);
  const scheme = outcomeScheme(random, { isUsual, cased, taken: used, output: output === names.value ? null : output });
  const invoked = pick(random, ['invoke', 'call', 'start']);
  const returned = pick(random, ['return', 'response', 'end', ...(isUsual ? [] : ['ok'])]);
  const extras = harmless.filter(() => random() < 0.25);
  const extra = (at: number): Json => Object.fromEntries(extras.map(([name, make]) => [cased(name), make(at, random)]));
  const head = ({ process, f, key }: Timed): Json => ({
    [names.process]: process,
    [names.f]: cased(f),
    [names.key]: key,
  });
  const answer = ({ f, output: value }: Timed): Json =>
    f === 'read' || output === names.value ? { [output]: value } : {};
  const fields = {
    ...names,
    ...(output !== names.value && operations.some(({ f }) => f === 'read') && { output }),
    ...(isEvents ? { type, time } : { start, end }),
  };
  const mapping = scheme.mapping && { ...scheme.mapping, fields: { ...fields, ...scheme.mapping.fields } };
  if (!isEvents) {
    const records = operations.map((each, at) => ({
      ...head(each),
      [names.value]: each.input,
      ...answer(each),
      [start]: each.start,
      [end]: each.outcome === 'info' && random() < 0.3 ? pick(random, [null, Number.MAX_SAFE_INTEGER, -1]) : each.end,
      ...scheme.write(each),
      ...extra(at),
    }));
    return { records: random() < 0.5 ? records : records.toReversed(), mapping };
  }
  // Next to `"type": "ok"`, only a common name or word can say that an operation was not ok.
  const completed = returned === 'ok' && !scheme.isRecognizable ? 'return' : returned;
  const events = operations.flatMap((each, at) => [
    {
      at: each.start,
      each,
      record: { [type]: cased(invoked), ...head(each), [names.value]: each.input, [time]: each.start, ...extra(at) },
    },
    {
      at: each.end,
      each,
      record: {
        [type]: cased(completed),
        ...head(each),
        ...answer(each),
        [time]: each.end,
        ...scheme.write(each),
        ...extra(at),
      },
    },
  ]);
  const isJoined = !isUsual && random() < 0.3;
  const sorted = events.toSorted(
    (one, other) => (isJoined ? one.each.process - other.each.process : 0) || one.at - other.at,
  );
  return { records: sorted.map(({ record }) => record), mapping: mapping && { ...mapping, order: 'time' } };
}

type Scheme = Readonly<{ write: (operation: Timed) => Json; mapping: Mapping | null; isRecognizable: boolean }>;
type Style = Readonly<{
  isUsual: boolean;
  cased: (name: string) => string;
  taken: ReadonlySet<string>;
  output: string | null;
}>;

/** One way to record outcomes: words, codes, flags or errors, in one field or two. */
function outcomeScheme(random: Random, { isUsual, cased, taken, output }: Style): Scheme {
  const isOddName = !isUsual && random() < 0.4;
  const nameOf = (usual: readonly string[]): string =>
    cased(
      isOddName
        ? pick(random, [gibberish(random), gibberish(random), `${gibberish(random)}_status`])
        : pick(
            random,
            usual.filter((name) => !taken.has(name)),
          ),
    );
  const parent =
    random() < 0.25 ? cased(pick(random, ['meta', 'details', ...(isUsual ? [] : [gibberish(random)])])) : null;
  const wordOf = (usual: readonly string[], odd: readonly string[]): string =>
    pick(random, cases)(isUsual || random() < 0.6 ? pick(random, usual) : pick(random, [gibberish(random), ...odd]));
  const words = {
    ok: wordOf(['ok', 'success', 'committed'], ['stored', 'good', 'done', 'yes']),
    fail: wordOf(['fail', 'failed', 'rejected', 'aborted'], ['error', 'busy', 'E_42', 'no', 'err_wrong_leader']),
    info: wordOf(['info', 'unknown', 'timeout', 'timed_out', 'maybe'], ['exception', 'hung', 'dunno', 'cancelled']),
  };
  const scheme = (
    columns: readonly (readonly [string, Readonly<Record<Outcome, unknown>>])[],
    mapping: Mapping | null = null,
  ): Scheme => ({
    write: ({ outcome }) => {
      const fields = Object.fromEntries(columns.map(([name, values]) => [name, values[outcome]]));
      return parent === null ? fields : { [parent]: fields };
    },
    mapping,
    isRecognizable: !isOddName,
  });
  const mapped = (name: string, values: Readonly<Record<Outcome, string | number>>): Scheme =>
    scheme([[name, values]], {
      fields: { outcome: parent === null ? name : `${parent}.${name}` },
      outcomes: Object.fromEntries((['ok', 'fail', 'info'] as const).map((outcome) => [values[outcome], outcome])),
    });
  const status = nameOf(['status', 'outcome', 'state']);
  if (isUsual) return mapped(status, words);
  const flag = nameOf(['ok', 'success', 'acked']);
  const error = nameOf(['error', 'err', 'exception']);
  const unset = pick(random, [undefined, null, '']);
  const failed = pick(random, ['connection refused', 'not leader', words.fail, { code: 9 }, true]);
  const lost = pick(random, ['timeout', 'boom', words.info, {}, true]);
  const schemes: readonly (() => Scheme)[] = [
    () => mapped(status, words),
    () => mapped(status, words),
    () =>
      mapped(
        status,
        pick(random, [
          { ok: 200, fail: 409, info: 503 },
          { ok: 0, fail: 1, info: 2 },
          { ok: 1, fail: 0, info: -1 },
        ]),
      ),
    () => scheme([[status, { ...words, [pick(random, ['ok', 'info'])]: unset }]]),
    () => scheme([[flag, { ok: true, fail: false, info: pick(random, [false, null, undefined]) }]]),
    () => scheme([[flag, { ok: true, fail: undefined, info: undefined }]]),
    () => scheme([[flag, { ok: 1, fail: 0, info: 0 }]]),
    () => scheme([[error, { ok: unset, fail: failed, info: lost }]]),
    () => scheme([[error, words]]),
    () =>
      scheme([
        [flag, { ok: true, fail: false, info: false }],
        [error, { ok: unset, fail: unset, info: lost }],
      ]),
    () =>
      scheme([
        [nameOf(['failed']), { ok: false, fail: true, info: false }],
        [nameOf(['unknown', 'timed_out']), { ok: false, fail: false, info: true }],
      ]),
    () =>
      output === null
        ? mapped(cased('result'), words)
        : {
            write: ({ f, outcome }) => (f === 'read' && outcome === 'ok' ? {} : { [output]: words[outcome] }),
            mapping: null,
            isRecognizable: false,
          },
  ];
  return pick(random, schemes)();
}

const harmless: readonly (readonly [string, (at: number, random: Random) => unknown])[] = [
  ['node', (_at, random) => pick(random, ['n1', 'n2', 'n3'])],
  ['latency_ms', (_at, random) => Math.floor(random() * 9)],
  ['request_id', (at) => `r-${at}`],
  ['trace_id', (_at, random) => gibberish(random)],
  ['comment', (_at, random) => pick(random, [undefined, 'after the timeout', 'slow'])],
  ['attempt', (_at, random) => pick(random, [1, 1, 2])],
  ['server', (_at, random) => ({ state: pick(random, ['leader', 'follower']) })],
  ['schema', () => 'v2'],
];

const cases: readonly ((name: string) => string)[] = [
  (name) => name,
  (name) => name,
  (name) => name.toUpperCase(),
  (name) => name.replaceAll(/(?:^|_)([a-z])/g, (_all, letter: string) => letter.toUpperCase()),
  (name) => name.replaceAll('_', '-'),
];

function gibberish(random: Random): string {
  return `z${Array.from({ length: 5 }, () => pick(random, 'bcdfghjklmnpqrvwx'.split(''))).join('')}`;
}

function pick<Item>(random: Random, items: readonly Item[]): Item {
  const item = items[Math.floor(random() * items.length)];
  return item as Item; // undefined only if it is one of the items
}
