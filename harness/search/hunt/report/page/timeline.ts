import { counted, spanText } from '#foundation';

/**
 * What a hunt had reached after a run, with the earlier hunts that it went on from. `code`: lines, or blocks without debug information, also of dependencies.
 * `pairs`: those that took effect. `places`: those that were struck. `signs`: kinds of log lines, errors of clients, changes of leader and assertions.
 */
export type Reach = Readonly<Record<'code' | 'pairs' | 'places' | 'signs', number>>;

/** `isFinding`: the run was the first to fail in its way (default: false). */
export type TimelinePoint = Reach & Readonly<{ run: number; atMs: number; isFinding?: boolean }>;

/** Whether more time is likely to try something new. */
export type Outlook = Readonly<{ answer: 'yes' | 'no' | 'too early'; sentence: string }>;

export const reachNouns: Readonly<Record<keyof Reach, readonly [one: string, many: string]>> = {
  code: ['line or block of code', 'lines or blocks of code'],
  pairs: ['pair of faults', 'pairs of faults'],
  places: ['failpoint', 'failpoints'],
  signs: ['kind of log line or error', 'kinds of log lines and errors'],
};
export const reachKinds: readonly (keyof Reach)[] = ['code', 'pairs', 'places', 'signs'];

const pointsMax = 400;
/** With fewer runs, the last quarter is a single one. */
const runsMin = 8;
/** A measure still grows if the last quarter of the time has added this share. */
const growthMin = 0.01;

/** The reach of a hunt over time. A long hunt keeps fewer of its runs. Pure. */
export class Timeline {
  #kept: TimelinePoint[] = [];
  #last: TimelinePoint | null = null;
  #step = 1;

  get points(): readonly TimelinePoint[] {
    return this.#last === null || this.#last === this.#kept.at(-1) ? this.#kept : [...this.#kept, this.#last];
  }

  add(point: TimelinePoint): void {
    const isKept = ({ run, isFinding = false }: TimelinePoint): boolean => isFinding || (run - 1) % this.#step === 0;
    this.#last = point;
    if (isKept(point)) this.#kept.push(point);
    if (this.#kept.length < pointsMax) return;
    this.#step *= 2;
    this.#kept = this.#kept.filter(isKept);
  }
}

/** Judges by the last quarter of the time. `untried`: faults and workloads that no run has had. */
export function outlookOf(points: readonly TimelinePoint[], untried: readonly string[]): Outlook {
  const last = points.at(-1);
  if (untried.length > 0 && last !== undefined)
    return { answer: 'yes', sentence: `More time is worth it: the hunt has not tried ${untried.join(', ')}.` };
  const before = points.findLast(({ atMs }) => atMs <= 0.75 * (last?.atMs ?? 0));
  if (last === undefined || before === undefined || last.run < runsMin)
    return { answer: 'too early', sentence: `It takes ${runsMin} runs to tell whether more time is worth it.` };
  const gains = reachKinds.map((kind) => ({ kind, gain: last[kind] - before[kind] })).filter(({ gain }) => gain > 0);
  const list = gains.map(({ kind, gain }) => `${gain} ${reachNouns[kind][gain === 1 ? 0 : 1]}`).join(', ');
  const span = `the last ${spanText(last.atMs - before.atMs)} (${counted(last.run - before.run, 'run')})`;
  if (gains.some(({ kind, gain }) => gain > 1 && gain >= growthMin * last[kind]))
    return { answer: 'yes', sentence: `More time is worth it: ${span} added ${list}.` };
  return {
    answer: 'no',
    sentence: `More time will mostly repeat with other timing: ${span} added ${list === '' ? 'nothing' : `only ${list}`}. To reach more, offer more faults, actions, settings or workloads.`,
  };
}
