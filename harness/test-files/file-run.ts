import { readHistory } from '#checker';
import { VersionUnavailable } from '#foundation';
import type { Place } from '#interfaces';
import { checkSubject, isCheck } from '../judge/proofs.ts';
import { simulatedWith } from '../plan/tested-system.ts';
import { readPlaces } from '../run/reached-places.ts';
import { readObservations } from '../run/stored-run.ts';
import { NotSimulated } from '../runner/supervise-run.ts';
import type { Laboratory, Trial } from '../search/laboratory/laboratory.ts';
import { metDemands } from '../search/retest-demands.ts';
import type { OpenTestFile } from './open-test-file.ts';
import { type Miss, stepMisses } from './step-effects.ts';

/** `misses`: one for each step. `blind`: the sentences of the checks that saw nothing, by their subjects. `reached`: its calls to the disk. */
export type FileRun = Trial &
  Readonly<{ misses: readonly (Miss | null)[]; blind: ReadonlyMap<string, string>; reached: readonly Place[] }>;

export type FileRunRequest = Readonly<{
  seed: number;
  places?: ReadonlyMap<number, readonly string[]>;
  unwanted?: AbortSignal;
}>;

/** One run of a test file. Null: it was interrupted. @throws UsageError if the system cannot run here; StoreFull */
export async function fileRun(
  { system, steps, checks, plan }: OpenTestFile,
  lab: Laboratory,
  { seed, places, unwanted }: FileRunRequest,
): Promise<FileRun | null> {
  const planned = plan(seed, places);
  const listsPlaces = steps.some(({ at }) => at !== undefined) && 'calls';
  const trial = await lab.run(planned.plan, (one) => simulatedWith(system.open(one), { listsPlaces }), { unwanted });
  if (trial === null) return null;
  if (trial.error instanceof NotSimulated || trial.error instanceof VersionUnavailable) throw trial.error;
  if (trial.judged === null) return { ...trial, misses: stepMisses(steps, planned, []), blind: new Map(), reached: [] };
  const { files, judgement } = trial.judged;
  const reached = metDemands({ ops: [], assertions: readObservations(files)?.records?.assertions ?? [] });
  const blind = new Map(
    judgement.findings.flatMap(({ subject = '', sentence }) => (isCheck(subject) ? [[subject, sentence]] : [])),
  );
  for (const check of checks)
    if (!reached.includes(check) && !judgement.proved.includes(checkSubject(check)))
      blind.set(check, `no run made the check "${check}", which the file lists under "checks"`);
  return {
    ...trial,
    misses: stepMisses(steps, planned, (await readHistory(files.history)).ops),
    blind,
    reached: readPlaces(files).map(({ place }) => place),
  };
}
