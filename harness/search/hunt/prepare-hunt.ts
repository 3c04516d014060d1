import { visibleText } from '#foundation';
import { Change } from '#harness/coverage';
import type { TestedSystem } from '#harness/plan';
import { ClusterGovernor } from '../lab/cluster-governor.ts';
import { clustersMax } from '../lab/clusters-max.ts';
import { Laboratory } from '../lab/laboratory.ts';
import { ChangeWatch } from './change/change-watch.ts';
import { CostSearch } from './costs/cost-search.ts';
import type { FixedOptions } from './draws/combinations.ts';
import { DifferenceDraws } from './draws/difference-draws.ts';
import { HuntDraws } from './draws/hunt-draws.ts';
import { HuntEnding } from './hunt-ending.ts';
import { HuntFindings } from './hunt-findings.ts';
import { HuntLearning } from './hunt-learning.ts';
import { HuntLog } from './hunt-log.ts';
import type { HuntContext } from './hunt-system.ts';
import { type OpenedHunt, openHunt } from './open-hunt.ts';
import { HuntRecord } from './report/hunt-record.ts';
import type { HuntedSystem } from './report/hunt-report.ts';
import type { Combination } from './runs/combination.ts';
import type { Vet } from './runs/hunt-runs.ts';
import { MergedRuns } from './runs/merged-runs.ts';

/** What the worlds of a hunt share. `opened`: one for each, the real nodes first. `prepare` gets the signal that ends that world early. */
export type SharedParts = HuntContext &
  Readonly<{
    system: TestedSystem;
    opened: readonly [OpenedHunt, ...OpenedHunt[]];
    record: HuntRecord;
    sum: MergedRuns;
    ending: HuntEnding;
    lines: HuntLog;
    say: (line: string) => void;
    log: (line: string) => void;
    startMs: number;
    deadline: AbortSignal;
    /** The time until `deadline`. */
    leftMs: () => number;
    /** Those that are prepared. */
    worlds: readonly HuntParts[];
    prepare(opened: OpenedHunt, overtaken: AbortSignal): Promise<HuntParts>;
  }>;

/** The things that the phases of a hunt share in one world. `overtaken`: another one has ended the hunt. */
export type HuntParts = SharedParts &
  OpenedHunt &
  Readonly<{
    overtaken: AbortSignal;
    /** Absent: the user has chosen this world. */
    vet?: Vet | undefined;
    lab: Laboratory;
    /** Null: the nodes are simulated. */
    clusters: ClusterGovernor | null;
    findings: HuntFindings;
    learning: HuntLearning;
    draws: HuntDraws;
    /** Null: there is no baseline, or the nodes are real. */
    changeWatch: ChangeWatch | null;
    /** Null: as above, or other machines make the runs, or the commands of a set-up decide how long a run takes. */
    costs: CostSearch | null;
    /** Null: as for `costs`, or the hunt does not choose its faults. */
    differences: DifferenceDraws | null;
    /** The choices that all runs share. */
    ofEachRun: Partial<Combination>;
    /** The opening stores its result here, for the report. */
    ofOpening: { baselineData?: NonNullable<HuntedSystem['baselineData']> };
  }>;

/** Checks the options, and creates the parts of a hunt. `resources` disposes of them. @throws UsageError */
export async function prepareHunt(
  tested: TestedSystem,
  fixed: FixedOptions,
  context: HuntContext,
  resources: DisposableStack,
): Promise<SharedParts> {
  const { runner, firstSeed, runsMax, timeLimitMs, baseline } = context;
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
  const leftMs = (): number => (timeLimitMs ?? Number.POSITIVE_INFINITY) - (performance.now() - startMs);
  const { first, simulated, title } = await openHunt(system, fixed, context);
  const record = new HuntRecord(system.name, first, { continues: passesFindings(context), simulated });
  const sum = new MergedRuns(firstSeed, runsMax);
  const worlds: HuntParts[] = [];
  // The simulator sees more than real nodes do, so its part of the report comes last, and replaces theirs, if it has made a run.
  const detailed = (report: HuntedSystem): HuntedSystem =>
    worlds
      .filter(({ isSimulated }) => !isSimulated || (report.environments?.[1]?.runs ?? 1) > 0)
      .toSorted((one, other) => Number(one.isSimulated) - Number(other.isSimulated))
      .reduce(withDetails, report);
  const ofWorlds = resources.use(new DisposableStack());
  const ending = resources.use(
    new HuntEnding({ ...context, name: system.name, title, startMs, record, sum, detailed }),
  );
  const own = { system, record, sum, ending, lines, say, log, startMs, deadline, leftMs, worlds };
  const shared: SharedParts = {
    ...context,
    ...own,
    opened: typeof simulated === 'object' ? [first, simulated] : [first],
    prepare: async (opened, overtaken) => {
      const world = await prepareWorld(
        { ...shared, ...opened, overtaken, deadline: AbortSignal.any([deadline, overtaken]) },
        ofWorlds,
      );
      worlds.push(world);
      return world;
    },
  };
  return shared;
}

/** @throws UsageError if the baseline cannot run */
async function prepareWorld(
  parts: SharedParts & OpenedHunt & Pick<HuntParts, 'overtaken'>,
  resources: DisposableStack,
): Promise<HuntParts> {
  const { system, combinations, isSimulated, environment, baseline, record, ending, timeLimitMs, say } = parts;
  // A run that ended at an old violation would hide a new one that comes later. The commands of a set-up decide themselves when they end.
  const earlyEnd = !combinations.keepsLoad && !passesFindings(parts) && { endsAtViolation: true };
  const timing = combinations.canCompare && baseline !== undefined && { tracesEffects: true };
  const clusters = isSimulated ? null : resources.use(await governorFor(parts));
  const lab = resources.use(new Laboratory(parts, clusters));
  const change = resources.use(isSimulated && baseline !== undefined ? new Change(baseline) : null);
  const { known: entries = [] } = parts;
  const known = entries.map(({ fingerprint }) => fingerprint);
  const carry = isSimulated ? undefined : parts.carry;
  const findings = resources.use(
    await HuntFindings.open({ ...parts, known, entries, carry, lab, save: () => ending.save() }, change),
  );
  const learning = resources.use(
    new HuntLearning(system.name, parts.memory, say, isSimulated ? undefined : environment),
  );
  const draws = new HuntDraws(combinations, { memory: learning.memory, untriedFaults: () => record.wantedFaults, say });
  learning.memory.coverage.change = change;
  const changeWatch =
    change && baseline && findings.baseline
      ? new ChangeWatch({ change, baseline, earlier: findings.baseline, timeLimitMs })
      : null;
  const costs =
    findings.baseline !== null && combinations.canCompareEnds && parts.whole === undefined
      ? new CostSearch({ ...parts, lab, baseline: findings.baseline })
      : null;
  const { scouts } = findings;
  const differences =
    costs && scouts && draws.list.isFree ? new DifferenceDraws({ ...parts, list: draws.list, scouts }) : null;
  const own = { lab, clusters, findings, learning, draws, changeWatch, costs, differences };
  return { ...parts, ...own, ofOpening: {}, ofEachRun: { ...earlyEnd, ...timing } };
}

async function governorFor(parts: SharedParts & OpenedHunt): Promise<ClusterGovernor> {
  const { system, combinations, firstSeed, askedClusters, workers, record, say } = parts;
  const test = system.open(combinations.plan(combinations.draw(firstSeed)));
  const { most, why } = await clustersMax(test, askedClusters?.most ?? 1);
  if (why !== null) say(`one cluster runs at a time, because ${why}`);
  return new ClusterGovernor(most, () => (record.worlds.simulates ? workers : 0));
}

export function passesFindings({ continues = false, known = [], baseline }: HuntContext): boolean {
  return continues || known.length > 0 || baseline !== undefined;
}

function withDetails(report: HuntedSystem, world: HuntParts): HuntedSystem {
  const { learning, draws, changeWatch, costs, differences, findings, ofOpening } = world;
  const ofBaseline = { ...changeWatch?.report, ...costs?.report, ...differences?.report, ...ofOpening };
  return { ...report, ...learning.report(), ...draws.list.report, ...findings.avoidance, ...ofBaseline };
}
