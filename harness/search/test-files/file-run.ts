import { readHistory } from '#checker';
import { VersionUnavailable } from '#foundation';
import { NotSimulated } from '#harness/cluster';
import { checkSubject, partSubject, stepWindows, type Violation, type WantedProof } from '#harness/judge';
import { type SimulationOptions, simulatedWith } from '#harness/plan';
import { readObservations } from '#harness/stored';
import { withMuted } from '../lab/edit-plan.ts';
import type { Laboratory, Trial } from '../lab/laboratory.ts';
import { readPlaces } from '../lab/reached-places.ts';
import { metDemands } from '../lab/retest-demands.ts';
import { evidenceOfTrial, servedIn } from '../lab/served-attempt.ts';
import { watchedFunctions } from '../retest/reach/reach.ts';
import { type FailingReach, failingReach } from '../retest/reach/recorded-reach.ts';
import { evidenceOfFileRun, type SeenRun, subjectsOfPass } from './file-verdict.ts';
import type { OpenTestFile } from './open-test-file.ts';
import { countedMisses, stepMisses } from './step-effects.ts';
import { noFault } from './test-file.ts';

/** `failing`: what it has reached before one of its violations. */
export type FileRun = Trial & SeenRun & Readonly<{ failing: ((violation: Violation) => FailingReach) | null }>;

export type FileRunRequest = Readonly<{
  seed: number;
  places?: ReadonlyMap<number, readonly string[]>;
  /** The indexes of the steps that inject nothing (default: none). */
  muted?: readonly number[];
  /** Whether it lists every function that it enters, for `failing` (default: false). */
  recordsReach?: boolean;
  /** Whether it ends as soon as it has shown a violation (default: false). */
  endsEarly?: boolean;
  /** Gets the files that its nodes were seen to read. */
  onRead?: ((paths: readonly string[]) => Promise<void>) | undefined;
  unwanted?: AbortSignal;
}>;

/** One run of a test file. On real nodes it waits for the earlier ones of `lab`. Null: it was interrupted. @throws UsageError if the system cannot run here; StoreFull */
export async function fileRun(
  file: OpenTestFile,
  lab: Laboratory,
  { seed, places, muted = [], recordsReach = false, endsEarly = false, onRead, unwanted }: FileRunRequest,
): Promise<FileRun | null> {
  const { system, steps, checks, reached } = file;
  const { plan: whole, owners } = file.plan(seed, places);
  const plan = muted.length === 0 ? whole : withMuted(whole, (place) => muted.includes(owners?.[place] ?? -1));
  const entries = recordsReach ? ('all' as const) : reached?.code && watchedFunctions(reached);
  const listsPlaces = entries === undefined ? steps.some(({ at }) => at !== undefined) && 'calls' : { entries };
  const performed = endsEarly ? { ...plan, endsAtViolation: true } : plan;
  let read: readonly string[] = [];
  const simulation: SimulationOptions = {
    listsPlaces,
    ...(onRead && { onPaths: ({ readByNodes = [] }) => void (read = readByNodes) }),
  };
  const trial = await (file.isSimulated
    ? lab.run(performed, (one) => simulatedWith(system.open(one), simulation), { unwanted })
    : lab.runInTurn(performed, (one) => system.open(one), { unwanted }));
  if (trial === null) return null;
  const { judged, error, attempt } = trial;
  if (error instanceof NotSimulated || error instanceof VersionUnavailable) throw error;
  const ops = judged === null ? [] : (await readHistory(judged.files.history)).ops;
  const seen = stepMisses(steps, { plan, owners }, ops);
  // A step that is left out on purpose must not pass for one that was survived.
  const misses = countedMisses(file, seen).map((miss, index) => (muted.includes(index) ? (seen[index] ?? null) : miss));
  const reach = { served: servedIn(ops), places: judged === null ? [] : readPlaces(judged.files) };
  const observations = judged && readObservations(judged.files);
  await onRead?.([...read, ...(observations?.code ?? []).flatMap(({ loaded }) => loaded)]);
  const assertions = observations?.records?.assertions ?? [];
  const met = metDemands({ ops: [], assertions });
  const made = checks.filter((check) => met.includes(check) || judged?.judgement.proved.includes(checkSubject(check)));
  const ofRun = evidenceOfTrial(trial, ops, subjectsOfPass(file, { misses, muted, reach, made }));
  const evidence = evidenceOfFileRun(file, { ...ofRun, wanted: [...ofRun.wanted, ...unseenProofs(file)] }, misses);
  const endNs = 1e6 * (attempt.violations?.[0]?.atMs ?? Number.POSITIVE_INFINITY);
  const lastStep = stepWindows(ops)
    .filter(({ injectedNs }) => injectedNs <= endNs)
    .flatMap(({ number }) => owners?.[number - 1] ?? [])
    .findLast((index) => seen[index] === null && steps[index]?.fault !== noFault);
  const exits = judged?.judgement.facts.unexpectedExits ?? [];
  return {
    ...trial,
    misses,
    reach,
    evidence,
    suspect: evidence.runs.failed > 0 ? (lastStep ?? null) : null,
    failing: recordsReach ? (violation) => failingReach(reach, violation, { ops, exits }) : null,
  };
}

function unseenProofs({ unseenCode }: OpenTestFile): readonly WantedProof[] {
  const subject = partSubject('whether the runs reach the code under "reached"');
  return unseenCode.length === 0 ? [] : [{ subject, isRequired: false, why: 'only the simulator can see that' }];
}
