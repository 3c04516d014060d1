import type { VerdictKind } from '#checker';
import { commandOn, type ReasonId, shellQuoted, shownPath } from '#foundation';
import type { CoverageReport } from '#harness/coverage';
import {
  type CommandEvidence,
  type Finding,
  hinderedIn,
  noEvidence,
  type Standing,
  type Untested,
  type Violation,
} from '#harness/judge';
import { asksForVirtualTime } from '#harness/plan';
import type { Explained } from '#harness/report';
import type { KnownBug, Property } from '#interfaces';
import type { ExactFinding } from '../../lab/exact-parts.ts';
import { mayFollow } from '../../lab/related-violations.ts';
import type { RunDifference } from '../../lab/run-difference.ts';
import type { SideFailure } from '../../lab/side-failures.ts';
import type { HeldPromises } from '../../lab/verdict-text.ts';
import type { ReportedDifference } from '../../replay/show-difference.ts';
import { findingOf } from '../../triage/finding-of.ts';
import { exactNeeds } from '../../triage/known-findings.ts';
import type { DefinitionChange } from '../change/definition-change.ts';
import type { ListReport } from '../draws/case-list.ts';
import type { DifferenceReport } from '../draws/difference-draws.ts';
import type { MemoryReport } from '../memory/memory-report.ts';
import type { HuntedPlan } from '../runs/hunt-runs.ts';
import type { Tried } from '../runs/tried.ts';
import type { FindingGroup } from './findings.ts';
import type { WorldReport } from './hunt-worlds.ts';
import type { RuleYield } from './rule-yields.ts';
import type { Sightings } from './sightings.ts';

/** The kinds of faults and the workloads that a hunt could draw, and that no finished run had. Each has its name in `--nemesis` or `--workload`. */
export type Untried = Readonly<{ faults: readonly string[]; workloads: readonly string[] }>;

/** `reproduce` is absent if the seed does not repeat the run. */
type ReportedSighting = Pick<HuntedPlan, 'sentence' | 'environment' | 'reproduce'> & Readonly<{ run: number }>;

/** The first run of a kind. `count`: all runs of that kind. `later`: the next of them, whose files are gone. */
export type ReportedRun = ReportedSighting &
  Pick<HuntedPlan, 'exitWords' | 'fingerprint' | 'directory'> &
  Readonly<{ seed: number; count: number; later: readonly ReportedSighting[] }>;

/** A finding as `hunt.json` has it: its records, and what the hunt knows besides. */
export type ReportedFailure = ReportedRun &
  Readonly<{
    replay: string;
    shrink: string;
    /** Those of its first run. The faults have their names in `--nemesis`. */
    workload: string;
    faults: readonly string[];
    /** Only of a new finding: the path of its test file, or else why it has none, as a sentence. */
    test?: string;
    whyNoTest?: string;
    /** Why that file still has the whole plan of the run, as a sentence. */
    whyWholeTest?: string | undefined;
    /** Only on real nodes. The explanation and the test file are those of this run. */
    exact?: ExactFinding | undefined;
    /** Only of a simulated finding in a hunt that had real nodes too: a sentence on whether its steps fail there. */
    onRealNodes?: string;
    /** As in `Violation`. */
    wrongClocks?: Violation['wrongClocks'];
    /** One for each trigger that was seen; empty: no experiments were made. */
    explanations: readonly Explained[];
    /** The sentences of the other violations that were counted for this finding. */
    alsoSeen: readonly string[];
    /** The fingerprint under which `known` lists the finding, and its ticket. Absent: it has none. */
    knownAs?: string;
    ticket?: string;
    /** Where the builds first differ in its run. Absent: it is not new, or they could not be compared. */
    difference?: ReportedDifference;
    /** Its own record, and those of `alsoSeen`. */
    violations: readonly [Finding, ...Finding[]];
    /** The folder of the killed hunt that has found it. Absent: this hunt has. */
    killedHunt?: string;
  }>;

/** What killed hunts have found, and never reported. */
export type Inherited = Required<Pick<HuntedSystem, 'failures' | 'otherFailures'>>;

/** The result of a hunt. */
export type HuntedSystem = Readonly<{
  version: 1;
  verdict: VerdictKind;
  sentence: string;
  /** Why it is `unknown`. */
  reasonId?: ReasonId | undefined;
  /** As in `HuntSentence`. */
  clauses?: readonly string[];
  /** The definition with which the findings were compared. Absent: none. */
  baseline?: string;
  /** The failing runs that the baseline has made too, and those in which both builds did the same until the violation. Absent: none. */
  compared?: Readonly<{ runs: number; alike: number }>;
  /** Only with a baseline, like the next three. */
  definitionChange?: DefinitionChange;
  /** The files that runs have read, and that differ, apart from the programs in `coverage.changes`. */
  changedFiles?: readonly string[];
  /** The faults that were aimed at changed code, and have struck. */
  aimedFaults?: number;
  /** Absent: the hunt makes no scouts. */
  differences?: DifferenceReport;
  /** What the tested build did with data that the baseline wrote. `reason` continues "because". */
  baselineData?: Readonly<{ state: 'kept' | 'lost' | 'untested'; reason?: string }>;
  /** The faults under which the costs of both builds were compared, and the cost that stood out when the time ended. Absent: it compares none. */
  costs?: Readonly<{ compared: readonly string[]; suspected?: string }>;
  firstSeed: number;
  durationMs: number;
  isInterrupted: boolean;
  runs: Readonly<Record<VerdictKind, number>>;
  /** Absent: the report does not say where its runs were made. */
  environments?: readonly WorldReport[];
  /** The number of different situations of each sort. */
  reached: Readonly<{ leaderChanges: number; clientErrors: number; logLines: number }>;
  /** The messages of the assertions that should be true at some time. Absent: the nodes have none. */
  assertions?: Readonly<{ met: readonly string[]; neverTrue: readonly string[] }>;
  /** Absent: the system has no test commands. */
  properties?: readonly Property[];
  tried: Tried;
  /** The number of runs that held threads. Absent: no run has shown a program with busy threads. */
  runsWithHolds?: number;
  /** The number of the last run that showed a new kind of log line, error or change of leader. */
  lastNewsRun: number;
  untried: Untried;
  /** The workloads of its runs. */
  workloads: readonly string[];
  /** Absent: no run that passed has put one at stake. */
  promises?: HeldPromises;
  /** All that its account misses, each with the reason, and without a full stop. */
  notTested: readonly string[];
  /** `notTested` as data, and what the sentence of an unknown hunt names of them. */
  untested: Readonly<Record<'all' | 'inSentence', readonly Untested[]>>;
  /** The results folder, as the user has named it. */
  store: string;
  /** The faults that were injected, and never had an effect. */
  idleFaults: readonly string[];
  /** The checks and faults that no run has seen at work, although the hunt owes them. */
  unproved: readonly Readonly<{ subject: string; why: string }>[];
  /** What it had to show, and what its runs have shown. */
  shown: CommandEvidence;
  /** The first run of each kind of failure, with the commands for it. */
  failures: readonly ReportedFailure[];
  /** The sentences of the findings whose triggers most runs have avoided. Absent: none. */
  avoided?: readonly string[];
  /** What those runs have left out, such as `partition:isolate of the leader`. */
  avoidedSteps?: readonly string[];
  /** The number of runs that have left out a step for that (default: 0). */
  avoidingRuns?: number;
  /** The first run of each reason for `unknown`. That of the verdict comes first, and those that the baseline excuses come last. */
  unknown: readonly ReportedRun[];
  /** The runs that failed and are no findings, each with the reason. Absent: none. */
  otherFailures?: readonly SideFailure[];
  /** Only in `sim`: how many seeds ran twice, how many of them gave different runs, and the first of those. */
  repeats?: Readonly<{ twice: number; different: number; first: DifferentRuns | null }>;
  /** Only with dense runs: the pairs and the places that were tried. */
  memory?: MemoryReport;
  /** Absent: the user has chosen the faults, the system is a stack, or other machines made the runs. */
  list?: ListReport;
  /** What each rule of the policy has cost and earned. */
  yields: readonly RuleYield[];
  /** Only in `sim`: the code of the nodes that ran. */
  coverage?: CoverageReport;
  /** Only on other machines. */
  workers?: WorkerCounts;
}>;

/** `started` includes those that replaced a lost one. `lost`: a sentence for each. `obstacle`: why a worker never started; null: all did. */
export type WorkerCounts = Readonly<{
  wanted: number;
  started: number;
  lost: readonly string[];
  obstacle: string | null;
}>;

export type DifferentRuns = Readonly<{
  run: number;
  seed: number;
  directories: readonly string[];
  difference: RunDifference;
}>;

/** `known`: the entries that hold. */
type Surroundings = Readonly<{ system: string; store: string; known: readonly KnownBug[] }>;

export function reportedFailure(group: FindingGroup, { system, store, known }: Surroundings): ReportedFailure {
  const { first, violation, later, explanations, alsoSeen } = group;
  const { sentence, exitWords, wrongClocks, shown, standing: { knownAs } = {} } = violation;
  // The report of its first run is about the violation that came before it.
  const directory =
    (first.kind === violation.kind ? null : explanations[0]?.directories.failingTwin) ?? first.directory;
  const replay = storeCommand('replay', directory ?? '', store);
  const needs = violation.needs ?? exactNeeds(explanations[0] ?? violation.failure?.explained);
  const source = { system, directory, reproduce: replay, ...seeded(first) };
  const hinders = [...new Set([first, ...later].flatMap(({ evidence = noEvidence }) => hinderedIn(evidence)))];
  const { fails } = explanations[0] ?? violation.failure?.explained ?? {};
  const own = { ...findingOf(violation, { ...source, needs }), ...(fails !== undefined && { fails }), hinders };
  const others = [...alsoSeen.values()].map(({ violation: other, run }) =>
    // Only wrong data shares the trigger of wrong data. With a false trigger, the next night would not accept the fingerprint.
    findingOf(other, { ...source, ...seeded(run), ...(mayFollow(other, violation) && { needs }) }),
  );
  const { ticket = '' } = known.find(({ fingerprint }) => fingerprint === knownAs) ?? {};
  return {
    ...reportedRun(group),
    sentence,
    exitWords,
    ...(wrongClocks !== undefined && { wrongClocks }),
    fingerprint: own.names?.own ?? null,
    directory,
    replay,
    shrink: storeCommand('shrink', directory ?? '', store),
    workload: first.one.workload,
    faults: [...new Set(first.injected ?? first.one.faults.map(({ name }) => name))],
    explanations,
    alsoSeen: others.map((other) => other.sentence),
    violations: [own, ...others],
    ...(shown !== undefined && { difference: shown }),
    ...(knownAs !== undefined && { knownAs }),
    ...(ticket !== '' && { ticket }),
  };
}

export function reportedRun({ first, runs, later }: Sightings): ReportedRun {
  const { one, exitWords, fingerprint, directory } = first;
  return {
    ...sighting(first),
    seed: one.seed,
    exitWords,
    fingerprint,
    directory,
    count: runs.length,
    later: later.map(sighting),
  };
}

function sighting(run: HuntedPlan): ReportedSighting {
  const { number, sentence, environment } = run;
  return { run: number, sentence, ...(environment !== undefined && { environment }), ...seeded(run) };
}

function seeded({ reproduce, second, environment }: HuntedPlan): Pick<HuntedPlan, 'reproduce'> {
  return reproduce !== undefined && asksForVirtualTime({ environment }) && !second?.difference ? { reproduce } : {};
}

/** That of its own violation. */
export function standingOf({ violations: [own] }: ReportedFailure): Standing['is'] {
  return own.standing ?? 'new';
}

/** A command about a path, which keeps its runs in the results folder of the hunt. */
export function storeCommand(name: string, path: string, store = 'store'): string {
  const shown = shownPath(store);
  return `${commandOn(name, path)}${shown === 'store' ? '' : ` --store ${shellQuoted(shown)}`}`;
}
