/** The twin of a run is the run of the baseline with the same plan and seed. */

import type { Standing } from '../failure/sent-finding.ts';
import { isSameViolation, type Violation } from '../failure/violation.ts';
import type { Trial } from '../lab/laboratory.ts';
import type { RunPlan } from '../plan/run-plan.ts';
import { type BuildDifference, buildDifference, isWhollySame } from '../run/build-difference.ts';
import type { RunFiles } from '../run/run-store.ts';
import type { Comparison } from './comparison.ts';
import { isSameOnset, isSameStep, type Observed } from './onset.ts';
import { type Build, isEqualCopy, runsTestedFiles, type SharedLaunch } from './same-build.ts';

/** What the baseline has shown for one run. */
export type Twin = Readonly<{
  /** The standing that the files of the two builds give to each violation; null: they give none. */
  byFiles: Standing | null;
  /** By the kind of a violation: the first difference between the builds before it. */
  differences: ReadonlyMap<string, BuildDifference>;
  /** Its run of the same plan and seed. Null: that can show no new finding, so it is not kept. */
  files: RunFiles | null;
  /** The kinds of violation that it has in the very same run, and those that it has at the same step of that plan and seed. */
  inSameRun: ReadonlySet<string>;
  atSameStep: ReadonlySet<string>;
  /** Whether both builds do the same from the first moment to the last. */
  isWhollySame: boolean;
  /** Of both builds, with that plan and seed. */
  violations: readonly Violation[];
  /** The kinds that it has had with any steps of that run. */
  seen: Set<string>;
  /** The runs of comparisons, by build and plan. The violations of one run ask for many of the same. */
  runs: Map<string, Observed | null>;
  /** By the kind of a new violation, as in `Comparison`. */
  newRounds: Map<string, Comparison['newRound']>;
}>;

type TestedRun = Readonly<{ files: RunFiles; plan: RunPlan; violations: readonly Violation[] }>;

/** An exit has the very time of its violation, and is a difference only if the other build has none in the next millisecond. */
const afterExitMs = 2;

/** Compares a run with the `trial` of the baseline. That is null if the time has ended. */
export async function comparedTwin(
  { files, plan, violations }: TestedRun,
  trial: Trial | null,
): Promise<Omit<Twin, 'byFiles'>> {
  const own = trial?.judged?.files ?? null;
  const old = trial?.attempt.violations ?? [];
  const differences = new Map<string, BuildDifference>();
  const [inSameRun, atSameStep] = [new Set<string>(), new Set<string>()];
  for (const violation of violations) {
    if (own === null) break;
    const difference = buildDifference(files, own, comparedUntilMs(violation));
    differences.set(violation.kind, difference);
    const same = old.find((one) => isSameViolation(violation, one));
    if (same === undefined) continue;
    const sightings = [
      { files, violation },
      { files: own, violation: same },
    ] as const;
    if (difference.kind === 'none' && (await isSameOnset(plan, ...sightings))) inSameRun.add(violation.kind);
    else if (await isSameStep(plan, ...sightings)) atSameStep.add(violation.kind);
  }
  const mayBeSame = [...differences.values()].every(({ kind }) => kind === 'none');
  const mayShowNew = [...differences].some(([kind, difference]) => 'parted' in difference && !atSameStep.has(kind));
  return {
    files: mayShowNew ? own : null,
    differences,
    inSameRun,
    atSameStep,
    isWhollySame: own !== null && mayBeSame && isWhollySame(files, own),
    seen: new Set(old.map(({ kind }) => kind)),
    violations: [...violations, ...old],
    runs: new Map(),
    newRounds: new Map(),
  };
}

/** As `byFiles` of a twin. `launch` null: the two definitions start their nodes in different ways. */
export async function standingByFiles(
  builds: Readonly<Record<'now' | 'baseline', Build>>,
  launch: SharedLaunch | null,
): Promise<Standing | null> {
  if (runsTestedFiles(builds, launch)) {
    const evidence = `${builds.baseline.source} runs the very files of the tested build, so it excuses nothing; let it start those of the earlier build`;
    return { is: 'undecided', evidence };
  }
  const isCopy = launch !== null && (await isEqualCopy(builds));
  return isCopy ? { is: 'baseline', evidence: 'the baseline is an equal copy of this build' } : null;
}

/** Undefined: the whole run. A user's check gives the time of an operation, and the harm may come much later. */
function comparedUntilMs({ atMs, family, isCustom = false }: Violation): number | undefined {
  if (atMs === null || isCustom) return undefined;
  return family === 'report' ? atMs + afterExitMs : atMs;
}
