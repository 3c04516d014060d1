/** The causes in which a node or the whole cluster stops working. */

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
import { type Moment, momentAt } from './moment.ts';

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
  /** Whether a node has ended by itself while it started again (default: false). */
  isAtStart?: boolean;
}>;

/** `windows`: only those that may have hit. */
export type Course = Readonly<{ ops: readonly Op[]; windows: readonly FaultWindow[] }>;

/** An exit within this time is told as a part of the restart. */
const restartMs = 10_000;
const typicalShare = 1 / 8;
/** These errors only say that the node is away, or that another one leads. */
const isUsualError =
  /time.?out|timed out|connect|ECONN|socket|closed|does not answer|leader\b|primary|master|redirect/i;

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
export function startTrouble(node: string, course: Course): Trouble | null {
  const ends = endsSinceService(node, course, Number.POSITIVE_INFINITY);
  const [first] = ends;
  if (first === undefined) return null;
  const toMs = Math.max(...ends.map(({ endNs }) => endNs)) / 1e6;
  return { what: `${node} did not start again`, moment: { fromMs: first.startNs / 1e6, toMs, operations: [], node } };
}

/** A node that runs, and serves no client. */
export function silenceTrouble({ nodes: [node = ''], forMs }: Outage, { ops }: Course): Trouble {
  // It may only have passed requests on.
  const served =
    ops.findLast((op) => isServedBy(op, node)) ?? ops.findLast((op) => op.type === 'ok' && op.node === node);
  const failed = ops.filter(
    ({ index, node: home, answeredBy = home }) => index > (served?.index ?? 0) && answeredBy === node,
  );
  const what = `${node} answered nothing for ${Math.floor(forMs / 1000)} s after all faults had ended`;
  return {
    what,
    ...tellingError(failed),
    moment: served === undefined ? null : { ...turn(served, failed), node },
    isLasting: true,
  };
}

/** A cluster that takes no write, or no operation of another kind, until the end of `ops`. */
export function writeTrouble(what: string, { ops }: Course, isWrite: (op: Op) => boolean): Trouble {
  const written = ops.findLast((op) => op.type === 'ok' && op.deniedWith === undefined && isWrite(op));
  const failed = ops
    .filter((op) => op.index > (written?.index ?? 0) && isWrite(op))
    .map((op) => (op.deniedWith === undefined ? op : { error: `status ${op.deniedWith}`, ...op }));
  return {
    what,
    ...tellingError(failed),
    moment: written === undefined ? null : turn(written, failed),
    isLasting: true,
  };
}

/** From the last success to the first failure after it. */
function turn(success: Op, later: readonly Op[]): Moment {
  const failure = later.find(({ error }) => error !== undefined) ?? success;
  return { fromMs: success.timeNs / 1e6, toMs: failure.timeNs / 1e6, operations: [] };
}

type Outage = NonNullable<RunFacts['outages']>['silentNodes'][number];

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

function isServedBy({ type, node: home, answeredBy = home }: Op, node: string): boolean {
  return type === 'ok' && answeredBy === node;
}

/** The most frequent error of the later half of these operations. One that a healthy node gives too comes last. */
function tellingError(ops: readonly Op[]): Pick<Trouble, 'quote' | 'isTypical'> {
  const errors = ops.slice(Math.floor(ops.length / 2)).flatMap(({ error }) => error ?? []);
  const kinds = [...Map.groupBy(errors, (error) => error.replace(/^.* was answered with /s, '')).entries()];
  const rank = ([error, all]: (typeof kinds)[number]): number => all.length / (isUsualError.test(error) ? 100 : 1);
  const [quote, same = []] = kinds.toSorted((one, other) => rank(other) - rank(one))[0] ?? [];
  return {
    quote,
    isTypical: quote !== undefined && !isUsualError.test(quote) && same.length >= errors.length * typicalShare,
  };
}
