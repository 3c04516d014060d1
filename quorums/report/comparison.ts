import {
  examineQuorums,
  nodeNames,
  type QuorumExamination,
  type QuorumSystem,
  systemJson,
  systemText,
  usesFastRounds,
  type WriteCase,
} from '#quorums';
import { type Circumstances, writeNeeds } from './circumstances.ts';
import { isNotForRaft } from './for-raft.ts';
import { countOf, duration, percent, percentUp } from './numbers-in-words.ts';
import { type PathPrice, type Price, pathNames, priceOf, quorumPaths, type Survival } from './price.ts';
import { type RollingChange, rollingChange } from './rolling-change.ts';
import { shownCases, type WritesChange, writeNames, writesChange } from './writes-in-words.ts';

/** One of the two systems. */
export type ComparedSystem = Readonly<{
  system: object;
  text: string;
  nodes: number;
  safety: QuorumExamination['safety'];
  /** Whether it is safe only if each round has one owner, and the model does not say so. */
  isNotForRaft: boolean;
  price: Price;
}>;

/** One property of both systems. A value is null if it does not exist or is too expensive to compute. */
export type ComparedRow = Readonly<{
  name: string;
  /** The two parts of `name`, such as `fast path` and `waiting`. Absent: it has only one. */
  parts?: Readonly<{ path: string; what: string }>;
  a: number | null;
  b: number | null;
  /** The values as text. */
  texts: readonly [a: string, b: string];
  /** Null if a value is missing, and for writes in a classic round, which a cluster with fast rounds may never begin. */
  better: 'A' | 'B' | 'same' | null;
  /**
   * False for the fault tolerance of a path that writes cannot use by itself, because its gain may be a loss for writes. Tables, pictures and
   * the conclusion leave such a row out.
   */
  isShown: boolean;
}>;

/** The result of `quorum compare`. `--json` prints it. */
export type Comparison = Readonly<{
  version: 1;
  a: ComparedSystem;
  b: ComparedSystem;
  /** The crashes that writes survive after a change from A to B; null unless both are safe. */
  writesChange: WritesChange | null;
  /** The change from A to B; null unless both are safe and have a node in common. */
  rollingChange: RollingChange | null;
  rows: readonly ComparedRow[];
  /** The conclusion: the better system, or the strengths of each. */
  sentence: string;
}>;

/**
 * Compares two systems with the same failure probabilities and delays.
 * @throws QuorumSettingError for an invalid system
 * @throws UsageError when the delays do not fit its nodes
 */
export function comparison(a: QuorumSystem, b: QuorumSystem, circumstances: Circumstances): Comparison {
  const one = compared(a, circumstances);
  const other = compared(b, circumstances);
  const rows = measures(circumstances, usesFastRounds(a) || usesFastRounds(b))
    .map((measure) => row(measure, one.price, other.price))
    .filter((found) => found.a !== null || found.b !== null);
  const areSafe = one.safety === 'safe' && other.safety === 'safe';
  const shown = rows.filter(({ isShown }) => isShown);
  return {
    version: 1,
    a: one,
    b: other,
    writesChange: areSafe ? writesChange(one.price, other.price, 'B') : null,
    rollingChange:
      areSafe && nodeNames(a).some((node) => nodeNames(b).includes(node))
        ? rollingChange(a, b, circumstances.model)
        : null,
    rows,
    sentence: sentence(one, other, shown),
  };
}

function compared(system: QuorumSystem, circumstances: Circumstances): ComparedSystem {
  const { safety } = examineQuorums(system, circumstances.model);
  return {
    system: systemJson(system),
    text: systemText(system),
    nodes: nodeNames(system).length,
    safety,
    isNotForRaft: safety === 'safe' && isNotForRaft(system, circumstances.model),
    price: priceOf(system, circumstances),
  };
}

type Measure = Readonly<{
  path?: string;
  what: string;
  valueOf: (price: Price) => number | null;
  text: (value: number) => string;
  /** Null: the row has no winner. */
  isMoreBetter: boolean | null;
  isShown: boolean;
}>;

/** The compared properties, in the order of the table. */
function measures(circumstances: Circumstances, hasFastRounds: boolean): readonly Measure[] {
  const { delays } = circumstances;
  const ofPaths = (
    what: string,
    value: (price: PathPrice) => number | null,
    text: Measure['text'],
    isTolerance: boolean,
  ): readonly Measure[] =>
    quorumPaths.map((path) => ({
      path: pathNames[path],
      what,
      valueOf: ({ paths }) => {
        const price = paths[path];
        return price === null ? null : value(price);
      },
      text,
      isMoreBetter: isTolerance,
      isShown: !isTolerance || path === 'fast',
    }));
  const cases: readonly WriteCase[] =
    writeNeeds(circumstances).repeatsPhase1 === true ? ['leaderCrashed'] : shownCases(hasFastRounds);
  const tolerance = (
    what: string,
    value: (survival: Survival) => number | null,
    text: Measure['text'],
  ): readonly Measure[] => [
    ...cases.map(
      (writeCase): Measure => ({
        path: writeNames[writeCase],
        what,
        valueOf: ({ writes }) => value(writes[writeCase]),
        text,
        isMoreBetter: writeCase === 'classicRound' ? null : true,
        isShown: true,
      }),
    ),
    ...ofPaths(what, value, text, true),
  ];
  return [
    ...tolerance('crashes survived', (survival) => survival.crashesSurvived, String),
    ...tolerance(
      'loss of any one zone',
      ({ survivesAnyZone }) => (survivesAnyZone === null ? null : Number(survivesAnyZone)),
      (value) => (value === 1 ? 'works' : 'may stop'),
    ),
    ...tolerance('enough nodes up', (survival) => survival.available, percentUp),
    ...(delays === null
      ? ofPaths('waiting', (price) => price.waiting, duration, false)
      : ofPaths('median ms', (price) => price.latency?.medianMs ?? null, duration, false)),
    ...ofPaths('messages', (price) => price.costs.messages.elsewhere, String, false),
    {
      what: 'simultaneous proposals collide',
      valueOf: ({ collisionProbability }) => collisionProbability,
      text: percent,
      isMoreBetter: false,
      isShown: true,
    },
  ];
}

/** Floating-point sums in different orders differ in the last digits. */
const relativeNoise = 1e-9;

function row({ path, what, valueOf, text, isMoreBetter, isShown }: Measure, one: Price, other: Price): ComparedRow {
  const a = valueOf(one);
  const b = valueOf(other);
  const words = (value: number | null): string => (value === null ? '-' : text(value));
  const named = path === undefined ? { name: what } : { name: `${path}: ${what}`, parts: { path, what } };
  return { ...named, a, b, texts: [words(a), words(b)], better: better(a, b, isMoreBetter), isShown };
}

function better(a: number | null, b: number | null, isMoreBetter: boolean | null): ComparedRow['better'] {
  if (a === null || b === null) return null;
  if (Math.abs(a - b) <= relativeNoise * Math.max(Math.abs(a), Math.abs(b))) return 'same';
  if (isMoreBetter === null) return null;
  return a > b === isMoreBetter ? 'A' : 'B';
}

function sentence(a: ComparedSystem, b: ComparedSystem, rows: readonly ComparedRow[]): string {
  const notSafe = [
    { name: 'A', safety: a.safety },
    { name: 'B', safety: b.safety },
  ].filter(({ safety }) => safety !== 'safe');
  if (notSafe.length > 0) {
    const answers = notSafe.map(
      ({ name, safety }) => `${name} is ${safety === 'unsafe' ? 'unsafe' : 'not known to be safe'}`,
    );
    return `${answers.join(', and ')}, so their costs are not compared. "ballotproof quorum check" explains why.`;
  }
  const wins = (who: 'A' | 'B'): readonly ComparedRow[] => rows.filter((one) => one.better === who);
  const winsOfA = wins('A');
  const winsOfB = wins('B');
  const missing = rows.some((one) => one.a === null || one.b === null)
    ? ' Rows with a dash apply to only one of them.'
    : '';
  if (winsOfA.length === 0 && winsOfB.length === 0) return `Both are equally good.${missing}`;
  if (winsOfB.length === 0)
    return `A is better than B: better in ${countOf(winsOfA.length, 'row')} and worse in none.${missing}`;
  if (winsOfA.length === 0)
    return `B is better than A: better in ${countOf(winsOfB.length, 'row')} and worse in none.${missing}`;
  return `A trade-off. A is better in ${inWords(winsOfA)}. B is better in ${inWords(winsOfB)}.${missing}`;
}

/** `fast path: waiting, messages; leader change: waiting`. */
function inWords(rows: readonly ComparedRow[]): string {
  return [...Map.groupBy(rows, ({ name, parts }) => parts?.path ?? name)]
    .map(([path, own]) => (own[0]?.parts ? `${path} (${own.map(({ parts }) => parts?.what).join(', ')})` : path))
    .join('; ');
}
