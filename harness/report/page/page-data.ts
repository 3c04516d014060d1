import { type Op, type Operation, pairOps } from '#checker';
import { visibleText } from '#foundation';
import { faultRecord, partsOfWindow, purposeWords, type WindowFacts, windowStartMs } from '#harness/judge';
import type { LeaderSpan } from '#harness/stored';
import type { WindowFault } from '#interfaces';
import { describeFault } from '#nemesis';
import { faultWords } from './fault-words.ts';
import { leaderLane } from './leader-lane.ts';
import type { PageFailure } from './page-failure.ts';

/**
 * The data that the page's script draws. Times are milliseconds since the beginning of the run. Operations are columns of
 * equal length, because there may be a hundred thousand.
 */
export type PageData = Readonly<{
  endMs: number;
  nodes: readonly string[];
  operations: Readonly<{
    startMs: readonly number[];
    /** -1: it never returned. */
    tookMs: readonly number[];
    /** 0: ok, 1: fail, 2: info. */
    outcome: readonly number[];
    /** Indexes into `functions`, `keys` and `nodes`; -1: none. */
    f: readonly number[];
    key: readonly number[];
    node: readonly number[];
    process: readonly number[];
    /** The request and the response. */
    text: readonly string[];
    /** Whether the verdict is based on it. */
    isBlamed: readonly (0 | 1)[];
  }>;
  functions: readonly string[];
  keys: readonly string[];
  windows: readonly PageWindow[];
  /** The nodes, followed by `leader` if a leader was seen. */
  laneNames: readonly string[];
  /** The faults on each node, and the leaders. */
  lanes: readonly Lane[];
  crashes: readonly PageCrash[];
  /** Null: the page opens with the whole run. */
  failure: PageFailure['view'] | null;
}>;

/** A node has ended by itself, or has logged a crash. `node`: an index into `nodes`. */
export type PageCrash = Readonly<{ node: number; atMs: number; text: string }>;

/** One fault window. */
export type PageWindow = Readonly<{ number: number; text: string; outcome: string; startMs: number; endMs: number }>;

/** `fault`: its kind, and the number of its window; absent for an added fault, and in the lane of the leader. `isGap`: the leader is not known in this time. */
export type Lane = Readonly<{
  node: number;
  startMs: number;
  endMs: number;
  text: string;
  fault?: Readonly<{ kind: string; number: number }>;
  isGap?: true;
}>;

const textMax = 120;
/** The characters for the texts of all operations, and the fewest that one of them keeps. */
const textBudget = { all: 600_000, eachMin: 24 } as const;
const outcomes = ['ok', 'fail', 'info'] as const;

/** `blamed`: positions in the history of the invocations that the verdict is based on. */
export function pageData(
  ops: readonly Op[],
  {
    nodes,
    windows,
    blamed,
    leaders = [],
    crashes = [],
    failure = null,
  }: Readonly<{
    nodes: readonly string[];
    windows: readonly WindowFacts[];
    blamed: ReadonlySet<number>;
    leaders?: readonly LeaderSpan[];
    crashes?: readonly PageCrash[];
    failure?: PageData['failure'];
  }>,
): PageData {
  const ms = (ns: number): number => Math.round(ns / 1e5) / 10;
  const operations = pairOps(ops);
  const functions = new Names();
  const keys = new Names();
  const column = <T>(of: (operation: Operation) => T): readonly T[] => operations.map(of);
  const runMs = ms(ops.at(-1)?.timeNs ?? 0);
  return {
    endMs: crashes.reduce((last, { atMs }) => Math.max(last, atMs), runMs),
    nodes,
    crashes,
    failure,
    operations: {
      startMs: column(({ invokeNs }) => ms(invokeNs)),
      tookMs: column(({ invokeNs, completeNs }) =>
        completeNs === null ? -1 : Math.round((completeNs - invokeNs) / 1e5) / 10,
      ),
      outcome: column(({ type }) => outcomes.indexOf(type)),
      f: column(({ f }) => functions.placeOf(f)),
      key: column(({ key }) => (key === null ? -1 : keys.placeOf(String(key)))),
      node: column(({ node, answeredBy = node }) => (answeredBy === null ? -1 : nodes.indexOf(answeredBy))),
      process: column(({ process }) => process),
      text: withinBudget(column(operationText)),
      isBlamed: column(({ invokeIndex }) => (blamed.has(invokeIndex) ? 1 : 0)),
    },
    functions: functions.all,
    keys: keys.all,
    windows: windows.map((window) => ({
      number: window.number,
      text: faultWords(window),
      outcome: window.outcome,
      startMs: windowStartMs(window),
      endMs: window.endMs,
    })),
    laneNames: leaders.length === 0 ? nodes : [...nodes, 'leader'],
    lanes: [
      ...faultRecord(ops).flatMap((one) => {
        const { kind, fault, injectedNs, startNs, endNs } = one;
        const startMs = windowStartMs({ kind, startMs: ms(startNs), injectedMs: ms(injectedNs) });
        return partsOfWindow({ fault }).flatMap((part) =>
          lanesOf(part, nodes).map((lane) => ({
            ...lane,
            startMs,
            endMs: ms(endNs),
            ...(one.purpose === 'step'
              ? { fault: { kind: part.kind, number: one.number } }
              : { text: `${lane.text} ${purposeWords[one.purpose]}` }),
          })),
        );
      }),
      ...leaderLane(leaders, runMs).map((span) => ({ ...span, node: nodes.length })),
    ],
  };
}

/** Distinct texts in the order in which they first occur. */
class Names {
  readonly #places = new Map<string, number>();

  get all(): readonly string[] {
    return [...this.#places.keys()].map(shortened);
  }

  placeOf(name: string): number {
    const known = this.#places.get(name);
    if (known !== undefined) return known;
    this.#places.set(name, this.#places.size);
    return this.#places.size - 1;
  }
}

/** The request and the response. A null is shown if nothing else is, as for a read of a missing key. */
export function operationText({ input, output, type, error }: Operation): string {
  const asked = input === null || input === undefined ? '' : JSON.stringify(input);
  const hasOutput = type === 'ok' && (asked === '' || (output !== undefined && output !== null));
  const answer = hasOutput ? JSON.stringify(output ?? null) : (error ?? '');
  return shortened(answer === '' || answer === asked ? asked : `${asked} → ${answer}`.trim());
}

/** A run with many long values shows less of each. */
function withinBudget(texts: readonly string[]): readonly string[] {
  const longCount = texts.filter(({ length }) => length > textBudget.eachMin).length;
  const lengthMax = Math.max(textBudget.eachMin, Math.floor(textBudget.all / Math.max(1, longCount)));
  return texts.map((text) => (text.length > lengthMax + 1 ? `${text.slice(0, lengthMax)}…` : text));
}

/** User values may be megabytes long. */
function shortened(text: string): string {
  const visible = visibleText(text.length > textMax ? `${text.slice(0, textMax)}…` : text);
  return visible.replaceAll(/\s+/g, ' ');
}

type NodeLane = Readonly<{ node: number; text: string }>;

/** The effect of a fault on each node that it hit. */
function lanesOf(fault: WindowFault, nodes: readonly string[]): readonly NodeLane[] {
  return describeFault(fault)
    .lanes.flatMap(({ nodes: hit, words }) => hit.map((node) => ({ node: nodes.indexOf(node), text: words })))
    .filter(({ node }) => node >= 0);
}
