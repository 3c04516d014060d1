import { visibleText } from '#foundation';
import type { KnownBug } from '#interfaces';
import { Change } from '../coverage/index.ts';
import type { SentFinding } from '../failure/sent-finding.ts';
import { Laboratory } from '../lab/laboratory.ts';
import type { TestedSystem } from '../plan/tested-system.ts';
import type { TestRunner } from '../runner/test-runner.ts';
import { type BaselineSystem } from '../triage/baseline.ts';
import { ChangeWatch } from './change/change-watch.ts';
import { type FixedOptions } from './draws/combinations.ts';
import { HuntEnding } from './hunt-ending.ts';
import { HuntFindings } from './hunt-findings.ts';
import { HuntLearning, type MemoryFolders, type WorkerUpdate } from './hunt-learning.ts';
import { HuntLog } from './hunt-log.ts';
import { HuntLoop } from './hunt-loop.ts';
import type { KnownTrigger } from './known-triggers.ts';
import { openHunt } from './open-hunt.ts';
import { type OpeningParts, opening } from './opening/opening.ts';
import type { Findings } from './report/findings.ts';
import { HuntRecord } from './report/hunt-record.ts';
import type { HuntedSystem } from './report/hunt-report.ts';
import type { WatchedHunt } from './report/page/hunt-watch.ts';
import type { HuntedPlan } from './runs/hunt-runs.ts';
import { MergedRuns } from './runs/merged-runs.ts';

/** Null: no limit. At the time limit, the current runs are healed and judged. `workers`: the number of simulations at the same time. */
export type HuntContext = Readonly<{
  runner: TestRunner;
  store: string;
  firstSeed: number;
  runsMax: number | null;
  timeLimitMs: number | null;
  workers: number;
  /** Whether the hunt goes on after a failure (default: false). */
  continues?: boolean;
  /** Whether it explains its simulated findings by experiments (default: false). */
  explains?: boolean;
  /** The bugs that the definition or a suite lists. The hunt goes on after those findings (default: none). */
  known?: readonly KnownBug[];
  /** The known finding at which it ends all the same (default: none). */
  expects?: string | undefined;
  /** The earlier build whose findings are not new (default: none). */
  baseline?: BaselineSystem | undefined;
  /** The hunt that this one is a part of (default: none). */
  whole?: WholeHunt;
  /** Absent: it keeps nothing for later hunts, and looks neither at places nor at the coverage. */
  memory?: MemoryFolders;
  /** Whether it gets a folder in the store, with its page (default: false). */
  hasPage?: boolean;
  /** Completes the last report, before the page gets it (default: it stays as it is). */
  complete?: ((report: HuntedSystem) => Promise<HuntedSystem>) | undefined;
  /** Whether the user has set a limit, so that a hunt that is cancelled before it is `unknown` (default: false). */
  hasOwnLimit?: boolean;
  /** Gets all findings so far, before one of them is announced. */
  onFindings?: ((findings: readonly SentFinding[]) => void) | undefined;
  /** Gives the user the last report. Until then, the next hunt would report its findings. */
  answer?: (report: WatchedHunt) => void;
}>;

export type WholeHunt = Readonly<{
  /** False: it has all its runs. */
  mayRun(signal: AbortSignal): Promise<boolean>;
  /** `fresh`: the situations that are new to this part. The run has no directory unless this part keeps it. */
  tell(run: HuntedPlan, fresh: readonly string[], update: WorkerUpdate): Promise<void>;
  /** The run has failed. It is told when it has its standing. */
  suspect(run: HuntedPlan): void;
  /** Call it after experiments. `summary`: the fields of the report that this part has counted for itself. */
  tellFindings(findings: Findings, summary: Partial<HuntedSystem>): Promise<void>;
  /** What all parts have learned so far. */
  memory(signal: AbortSignal): Promise<Readonly<{ tables: unknown; triggers: readonly KnownTrigger[] }>>;
}>;

/** Runs combinations of workloads, settings and faults on a system until one fails. Valid runs are removed. @throws UsageError */
export async function huntSystem(
  tested: TestedSystem,
  fixed: FixedOptions,
  context: HuntContext,
): Promise<WatchedHunt> {
  const { runner, store, firstSeed, runsMax, timeLimitMs, continues = false, known = [], baseline, whole } = context;
  const system: TestedSystem = {
    ...tested,
    open: (plan) => (plan.firstBuild && baseline ? baseline.openSuccessor(plan) : tested.open(plan)),
  };
  const say = (line: string): void => runner.say(visibleText(line));
  const log = (line: string): void => (runner.log ?? runner.say)(visibleText(line));
  const lines = new HuntLog({ say, log });
  const startMs = performance.now();
  const deadline =
    timeLimitMs === null
      ? new AbortController().signal
      : AbortSignal.timeout(Math.ceil(Math.min(timeLimitMs, 2 ** 31 - 1)));
  const opened = await openHunt(system, fixed, context);
  const { combinations, isSimulated } = opened;
  const passesFindings = continues || known.length > 0 || baseline !== undefined;
  // A run that ended at an old violation would hide a new one that comes later.
  const earlyEnd = combinations.canEndEarly && !passesFindings && { endsAtViolation: true };
  const timing = combinations.canCompare && baseline !== undefined && { tracesEffects: true };
  const record = new HuntRecord(system.name, opened, { continues: passesFindings });
  using lab = new Laboratory({ runner, store, deadline });
  const leftMs = (): number => (timeLimitMs ?? Number.POSITIVE_INFINITY) - (performance.now() - startMs);
  using change = isSimulated && baseline !== undefined ? new Change(baseline) : null;
  const fingerprints = known.map(({ fingerprint }) => fingerprint);
  const save = (): void => ending.save();
  using findings = await HuntFindings.open(
    { ...context, ...opened, known: fingerprints, system, record, lab, deadline, leftMs, say, log, lines, save },
    change,
  );
  using learning = new HuntLearning(system.name, isSimulated ? context.memory : undefined, say);
  learning.memory.coverage.change = change;
  const changeWatch =
    change && baseline && findings.baseline
      ? new ChangeWatch({ change, baseline, earlier: findings.baseline, timeLimitMs })
      : null;
  const sum = new MergedRuns(firstSeed, runsMax);
  let ofOpening: Pick<HuntedSystem, 'baselineData'> = {};
  const detailed = (report: HuntedSystem): HuntedSystem => ({
    ...report,
    ...learning.report(),
    ...changeWatch?.report,
    ...findings.avoidance,
    ...ofOpening,
  });
  using ending = new HuntEnding({ ...context, name: system.name, title: opened.title, startMs, record, sum, detailed });
  const shared = { system, record, lab, deadline, leftMs, say, lines, findings, learning, sum, ending, startMs };
  const loop = new HuntLoop({ ...context, ...opened, ...shared, changeWatch, ofEachRun: { ...earlyEnd, ...timing } });
  return await ending.after(async () => {
    // The owner of a hunt in parts accepts only runs that it can plan itself.
    if (baseline !== undefined && findings.baseline !== null && whole === undefined) {
      const builds = { earlier: baseline, baseline: findings.baseline, combinations, coverage: learning.coverage };
      const count: OpeningParts['count'] = (one, ended) => loop.add(one, ended).then(() => findings.goesOn);
      ofOpening = { baselineData: await opening({ ...shared, ...builds, timeLimitMs, log, count }) };
    }
    await loop.run();
    await findings.finish();
    await whole?.tellFindings(record.findings, { ...findings.avoidance, ...changeWatch?.report });
    return {};
  });
}
