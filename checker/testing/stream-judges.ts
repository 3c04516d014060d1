import { itemsOf } from '#foundation';
import { done, field, isWritten, noPair } from './call-queries.ts';
import { base, type Call, type ModelJudge } from './model-judge.ts';

type Entry = Readonly<{ at: number; value: unknown; by: Call }>;

/** The first position that a poll or a watch asks for. */
const firstAsked = ({ input }: Call): number => Number(field(input, 'from') ?? Number(field(input, 'after')) + 1);
const entriesOf = (by: Call): readonly Entry[] =>
  itemsOf(by.output)
    .map(itemsOf)
    .map(([at, value]) => ({ at: Number(at), value, by }));

/** All answers fit one sequence of written values, and each read returns a piece of it without a gap. */
function stream(
  write: string,
  read: string,
  isOrdered: (entries: readonly Entry[], calls: readonly Call[]) => boolean,
): ModelJudge<readonly (readonly [number, unknown])[]> {
  const from = (at: number): object => (read === 'watch' ? { after: at - 1 } : { from: at });
  return {
    initial: [],
    requests: ({ id, other }) => [
      [write, id],
      [read, from(base + other)],
    ],
    last: [read, from(base + 1)],
    perform(log, call) {
      const next = base + 2 * log.length + 2;
      return call.f === write
        ? [[...log, [next, call.input]], next]
        : [log, log.filter(([at]) => at >= firstAsked(call))];
    },
    garbled({ f, output }) {
      const items = itemsOf(output);
      const notices = f === 'watch' ? [{ progress: base + 4 }, { compacted: base + 4 }] : [];
      return f === write ? [] : [items.slice(1), [...items, ...items.slice(-1)], ...notices];
    },
    allows(calls) {
      const reads = done(calls, read);
      const entries = [
        ...done(calls, write).map((by) => ({ at: Number(by.output), value: by.input, by })),
        ...reads.flatMap(entriesOf),
      ];
      const positions = [...new Set(entries.map(({ at }) => at))].sort((one, other) => one - other);
      const isPiece = (call: Call): boolean => {
        const due = positions.filter((at) => at >= firstAsked(call));
        return (
          entriesOf(call).every(({ at }, place) => at === due[place]) &&
          due.every((at) => at > Number(field(call.output, 'progress') ?? 0))
        );
      };
      return (
        entries.every(({ value, by }) => isWritten(calls, value, by)) &&
        noPair(entries, (one, other) => (one.at === other.at) !== (one.value === other.value)) &&
        reads.every(isPiece) &&
        isOrdered(entries, calls)
      );
    },
    padding: (fresh) => [
      [write, -fresh, fresh],
      [read, from(fresh), [[fresh, -fresh]]],
    ],
  };
}

/** The judges of watches and logs. Commits and duplicates in logs have theirs in `check-log.property.test.ts`. */
export const streamJudges: Readonly<Record<string, ModelJudge>> = {
  watch: stream('publish', 'watch', (entries, calls) => {
    const compactions = calls.map((by) => ({ at: Number(field(by.output, 'compacted') ?? 0), by }));
    return entries.every(({ at, value }) =>
      [...entries, ...compactions].every((seen) => seen.at < at || isWritten(calls, value, seen.by)),
    );
  }),
  log: stream('send', 'poll', (_entries, calls) =>
    noPair(
      done(calls, 'send'),
      (one, later) =>
        one.process === later.process && one.end < later.start && Number(later.output) < Number(one.output),
    ),
  ),
};
