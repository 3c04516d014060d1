/** The causes in which a node stops working. */

import type { Op } from '#checker';
import { gistOfLine } from '#foundation';
import {
  crashFrames,
  crashOf,
  crashText,
  type FaultWindow,
  type LoggedCrash,
  partsOfWindow,
  type RunFacts,
  type Told,
} from '#harness/judge';
import { faultTraits } from '#nemesis';
import { exitWordsOf } from '../failure-words.ts';
import { type Moment, momentAt, type Span } from './moment.ts';

/** `what` happened, with a `detail`, and the server said `quote`. `isLasting`: the moment is its start. */
export type Trouble = Readonly<{
  what: string;
  detail?: string;
  exitWords?: Told['exitWords'];
  /** The row of its finding (default: that of the first one). */
  row?: string;
  quote?: string | undefined;
  /** Whether the quote is an error that a healthy node does not give, and that keeps coming (default: false). */
  isTypical?: boolean;
  moment: Moment | null;
  isLasting?: boolean;
  /** Only for an outage: when the operations that were not served began, where they went, and which they were. `onlyEnded`: its finding counts only those that also ended in that time. */
  outage?: Span & Readonly<{ nodes: readonly string[]; functions: readonly string[]; onlyEnded: boolean }>;
  /** Whether a node has ended by itself while it started again (default: false). */
  isAtStart?: boolean;
  /** As in a violation. Its words then name the faults of that test (default: false). */
  isOfRecoveryTest?: boolean;
}>;

/** `windows`: only those that may have hit. */
export type Course = Readonly<{ ops: readonly Op[]; windows: readonly FaultWindow[] }>;

/** An exit within this time is told as a part of the restart. */
const restartMs = 10_000;

export function exitTrouble(exit: RunFacts['unexpectedExits'][number], course: Course): Trouble {
  const { node, atNs, startsAfter, crash = crashOf(exit) } = exit;
  const text = crashText(crash, exit.status);
  const [status, quote] = crash.sanitizer === undefined ? [text, gistOfLine(crash.message)] : [exit.status, text];
  const moment = momentAt(atNs === undefined ? undefined : atNs / 1e6, node);
  if (exit.isOfCancelledJob === true)
    return { what: `The job was cancelled, which may have ended ${node} (${status})`, quote, moment };
  const deed = startsAfter === undefined ? null : `cannot start after ${startsAfter}`;
  const frames = crash.sanitizer === undefined ? crashFrames(crash) : null;
  const told = {
    quote,
    exitWords: frames === null ? undefined : exitWordsOf(node, deed, crash.signal ?? exit.status, frames),
  };
  if (deed !== null) return { what: `${node} ${deed} (${status})`, ...told, moment };
  const ends = endsSinceService(node, course, atNs ?? Number.POSITIVE_INFINITY);
  const sinceMs = ((atNs ?? Number.POSITIVE_INFINITY) - Math.max(...ends.map(({ endNs }) => endNs))) / 1e6;
  const [first] = ends;
  if (first === undefined || !(sinceMs >= 0 && sinceMs < restartMs))
    return { what: `${node} ended by itself`, detail: status, ...told, moment };
  // It has served no client since, but it may well have started and worked with its peers.
  const what = `${node} ended by itself (${status}) ${sinceMs < 1000 ? 'within 1' : Math.round(sinceMs / 1000)} s after a restart`;
  return { what, ...told, moment: moment && { ...moment, fromMs: first.startNs / 1e6 }, isAtStart: sinceMs < 1000 };
}

/** The report of a runtime or a sanitizer in a log. */
export function loggedTrouble(report: LoggedCrash): Trouble {
  const { row, node, line, atMs, message, sanitizer } = report;
  const what = sanitizer === undefined ? row.replace(/ in a log$/, '') : 'the report of a sanitizer';
  return {
    what: `${node} has ${what} in line ${line} of its log`,
    quote: crashText(report, message),
    moment: momentAt(atMs ?? undefined, node),
  };
}

/** A node that is not ready at the end; null: it has served a client since the last fault that ended it. */
export function startTrouble(node: string, { restarts = [] }: RunFacts, course: Course): Trouble | null {
  const ends = endsSinceService(node, course, Number.POSITIVE_INFINITY);
  const [first] = ends;
  if (first === undefined) return null;
  const toMs = Math.max(...ends.map(({ endNs }) => endNs)) / 1e6;
  // Other causes tell of an exit that nobody has planned, so only a node that restarts by itself may be down.
  const what = restarts.some((one) => one.node === node)
    ? 'did not start again'
    : 'runs, but has served nobody since its restart';
  return { what: `${node} ${what}`, moment: { fromMs: first.startNs / 1e6, toMs, operations: [], node } };
}

/** The faults that have ended a node since it last served a client. */
function endsSinceService(node: string, { ops, windows }: Course, untilNs: number): readonly FaultWindow[] {
  const servedNs = ops.findLast((op) => op.timeNs <= untilNs && isServedBy(op, node))?.timeNs ?? 0;
  return windows
    .filter(({ injectedNs, endNs }) => endNs >= servedNs && injectedNs <= untilNs)
    .filter((window) =>
      partsOfWindow(window).some(
        (fault) =>
          'nodes' in fault &&
          fault.nodes.includes(node) &&
          (faultTraits(fault.kind).endsNodes === true || ('ending' in fault && fault.ending !== null)),
      ),
    );
}

export function isServedBy({ type, node: home, answeredBy = home }: Op, node: string): boolean {
  return type === 'ok' && answeredBy === node;
}
