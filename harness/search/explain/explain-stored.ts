import { accessSync, constants, existsSync } from 'node:fs';
import { orElse, visibleText } from '#foundation';
import { causeOf } from '../../report/cause/cause.ts';
import type { Symptom } from '../../report/cause/symptoms.ts';
import { type Explained, explainedLines, readExplained, runLines } from '../../report/explained.ts';
import { runRecords } from '../../report/run-records.ts';
import type { RunResults } from '../../report/write-report.ts';
import { readJson, runFiles } from '../../run/run-store.ts';
import type { RepeatableRun } from '../plan-search.ts';
import type { SideFailures } from '../side-failures.ts';
import { type ExplainRequest, explainFailure } from './explain-failure.ts';

/** The explanation of a simulated run: the stored one, if that is complete and its result is still there. Null: the run names no symptom. */
export async function explainStored(
  run: RepeatableRun,
  place: Pick<ExplainRequest, 'runner' | 'store' | 'workers' | 'deadline'>,
  aside: SideFailures,
): Promise<Readonly<{ explained: Explained; isNew: boolean }> | null> {
  const stored = readExplained(run.files);
  const result = stored?.directories.result ?? null;
  if (stored?.gap === null && result !== null && existsSync(runFiles(result).results))
    return { explained: stored, isNew: false };
  const symptoms = await storedSymptoms(run);
  const symptom = symptoms.find(({ kind }) => kind === stored?.kind) ?? symptoms[0];
  if (symptom === undefined) return null;
  place.runner.say('experiments look for the trigger');
  const isOwnPage = orElse(() => accessSync(run.files.directory, constants.W_OK) === undefined, false);
  const ignored = symptoms.slice(0, symptoms.indexOf(symptom)).map(({ kind }) => kind);
  const { explained, others } = await explainFailure(run, { ...place, symptom, ignored, isOwnPage });
  for (const other of others) aside.add(other);
  for (const line of [...explainedLines(explained), ...runLines(explained)]) place.runner.say(visibleText(line));
  return { explained, isNew: true };
}

/** The symptoms of a judged run. The results of earlier releases lack them. */
export async function storedSymptoms({ files }: Pick<RepeatableRun, 'files'>): Promise<readonly Symptom[]> {
  const judged = readJson(files.results) as RunResults;
  if (judged.symptoms !== undefined) return judged.symptoms;
  const { ops, logs, observations } = await runRecords(files, judged);
  return causeOf(judged, { ops, logs, notReady: observations?.notReady ?? null, needed: null }).symptoms;
}
