import { type Op, type Operation, pairOps } from '#checker';
import { counted } from '#foundation';
import { faultWindows, purposeWords, type RunFacts, type WindowFacts, windowStartMs } from '#harness/judge';
import type { LeaderSpan } from '#harness/stored';
import { faultWords } from '../page/fault-words.ts';
import type { Cause } from './cause.ts';
import { faultsAround, mayHaveHit } from './fault-context.ts';
import { faultPhrase } from './fault-phrase.ts';
import { type Moment, momentAt, violationMoment } from './moment.ts';
import { quoted } from './server-errors.ts';

/** `needed`: the windows that `shrink` has shown to be needed. `blamed`: the invocations that contradict each other. */
export type StepSources = Readonly<{
  facts: Pick<RunFacts, 'windows' | 'addedFaults' | 'verdicts' | 'alarms' | 'unexpectedExits'>;
  ops: readonly Op[];
  leaders: readonly LeaderSpan[];
  needed: readonly number[];
  blamed: ReadonlySet<number>;
  failed?: Cause['failed'];
}>;

/** `omitted`: a sentence about the other steps; null: there are none. */
export type Steps = Readonly<{ lines: readonly string[]; omitted: string | null }>;

type Step = Readonly<{ atMs: number; text: string; isWrong?: boolean }>;

const shownMax = { allOperations: 20, operations: 12, faults: 10, added: 3, leaders: 4, exits: 3 } as const;
const valueMax = 60;

/** What happened in a run, by time. Of a long run it has the operations of the violation, and the faults that led up to it. */
export function stepsOf({ facts, ops, leaders, needed, blamed, failed }: StepSources): Steps {
  const ends = facts.unexpectedExits.flatMap(({ node, status, atNs }): Step[] =>
    atNs === undefined ? [] : [{ atMs: atNs / 1e6, text: `${node} ends by itself (${status})`, isWrong: true }],
  );
  // A fault may excuse the exit after a crash.
  const exits =
    ends.length > 0 || failed === undefined
      ? ends
      : [{ atMs: failed.atMs, text: `${failed.node} fails`, isWrong: true }];
  const moment = violationMoment(facts, ops, null) ?? momentAt(exits[0]?.atMs);
  const all = pairOps(ops);
  const operations = all.length <= shownMax.allOperations ? all : chosenOperations(moment, blamed);
  const possible = facts.windows.filter(mayHaveHit);
  const windows = chosenWindows(possible, moment, needed);
  const added = facts.addedFaults
    .filter(({ injectedMs }) => injectedMs <= (moment?.toMs ?? Infinity))
    .slice(-shownMax.added);
  const faults = new Map(faultWindows(ops).map(({ number, fault }) => [number, fault]));
  const steps: readonly Step[] = [
    ...windows.map((window) => {
      const fault = faults.get(window.number) ?? null;
      const what =
        fault === null
          ? faultWords(window)
          : `${faultPhrase(fault, (nodes) => nodes.join(', '))} (${faultWords(window)})`;
      const mark = needed.includes(window.number) ? '; it is needed' : '';
      const text = `fault ${window.number}, until ${seconds(window.endMs)}: ${quoted(what, 240)}${mark}`;
      return { atMs: windowStartMs(window), text };
    }),
    ...added.map((one) => ({
      atMs: one.injectedMs,
      text: `added ${purposeWords[one.purpose]}, until ${seconds(one.endMs)}: ${quoted(faultWords(one), 240)}`,
    })),
    ...operations.map((one) => ({
      atMs: one.invokeNs / 1e6,
      text: operationText(one),
      isWrong: blamed.has(one.invokeIndex),
    })),
    ...exits.slice(0, shownMax.exits),
  ];
  const times = steps.map(({ atMs }) => atMs);
  const led = leaders
    .filter(({ text }, at) => text !== leaders[at - 1]?.text)
    .filter(
      ({ startMs }, at, spans) =>
        startMs <= Math.max(...times) && (spans[at + 1]?.startMs ?? Infinity) > Math.min(...times),
    )
    .slice(-shownMax.leaders)
    .map(({ startMs, text }): Step => ({ atMs: startMs, text: `seen as leader: ${text}` }));
  const moreFaults = possible.length - windows.length + facts.addedFaults.length - added.length;
  const others = [
    ...(moreFaults > 0 ? [counted(moreFaults, 'more fault')] : []),
    ...(operations.length < all.length ? [counted(all.length - operations.length, 'more operation')] : []),
  ];
  return {
    lines: [...led, ...steps]
      .toSorted((one, other) => one.atMs - other.atMs)
      .map(({ atMs, text, isWrong }) => `${isWrong === true ? '!' : ' '}${seconds(atMs).padStart(10)}  ${text}`),
    omitted: others.length === 0 ? null : `The run has ${others.join(' and ')}.`,
  };
}

function chosenOperations(moment: Moment | null, blamed: ReadonlySet<number>): readonly Operation[] {
  const rank = ({ invokeIndex }: Operation): number => Number(blamed.has(invokeIndex));
  return (moment?.operations ?? []).toSorted((one, other) => rank(one) - rank(other)).slice(-shownMax.operations);
}

/** The needed ones first, then those in force at the moment, then the latest before it. */
function chosenWindows(
  windows: readonly WindowFacts[],
  moment: Moment | null,
  needed: readonly number[],
): readonly WindowFacts[] {
  if (windows.length <= shownMax.faults) return windows;
  const around = moment === null ? [] : faultsAround(moment, windows).around;
  const earlier = windows.filter((window) => windowStartMs(window) <= (moment?.toMs ?? Infinity));
  const ranked = [...windows.filter(({ number }) => needed.includes(number)), ...[...earlier, ...around].toReversed()];
  return [...new Set(ranked)].slice(0, shownMax.faults);
}

function operationText(operation: Operation): string {
  const { process, node, answeredBy, invokeNs, completeNs } = operation;
  const asked = node === null ? '' : ` on ${node}${answeredBy === undefined ? '' : ` (answered by ${answeredBy})`}`;
  const took = completeNs === null ? '' : ` after ${Math.round((completeNs - invokeNs) / 1e6)} ms`;
  return `client ${process} ${request(operation)}${asked}: ${outcome(operation)}${took}`;
}

function request({ f, key, input }: Operation): string {
  const object = key === null ? '' : ` ${quoted(String(key), valueMax)}`;
  if (key !== null && f === 'write') return `writes ${valueText(input)} to${object}`;
  if (key !== null && f === 'read' && (input ?? null) === null) return `reads${object}`;
  if (key !== null && f === 'cas' && Array.isArray(input) && input.length === 2)
    return `sets${object} to ${valueText(input[1])} if it is ${valueText(input[0])},`;
  return `sends "${f}"${(input ?? null) === null ? '' : ` ${valueText(input)}`}${key === null ? '' : ` for${object}`}`;
}

function outcome({ type, input, output, error }: Operation): string {
  const reason = error === null ? '' : ` (${quoted(error, valueMax)})`;
  if (type !== 'ok') return `${type === 'fail' ? 'failed' : 'outcome unknown'}${reason}`;
  const isEcho = (input ?? null) !== null && JSON.stringify(output) === JSON.stringify(input);
  return isEcho ? 'acknowledged' : `gets ${valueText(output)}`;
}

/** The end of a long list is often what matters. */
function valueText(value: unknown): string {
  const text = JSON.stringify(value ?? null);
  return text.length <= 2 * valueMax ? text : `${text.slice(0, valueMax)}…${text.slice(-valueMax)}`;
}

function seconds(ms: number): string {
  return `${(ms / 1000).toFixed(3)} s`;
}
