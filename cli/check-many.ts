import { type FileCheck, isModelFile, knownModel, ModelFileError } from '#checker';
import { errorLine, exitStatus, UsageError } from '#foundation';
import { fileCheckOptions, type HistoryCommandOptions, historyCheck } from './check-history-file.ts';
import { isStandardInput } from './check-standard-input.ts';
import { isRun } from './is-run.ts';
import { printResult } from './print.ts';
import { errorStatus } from './print-error.ts';

/** The worst first. */
const outcomes = ['invalid', 'failed', 'refused', 'unknown', 'valid'] as const;
type Outcome = (typeof outcomes)[number];
const statuses: Readonly<Record<Outcome, number>> = { ...exitStatus, refused: exitStatus.usage };

type Checked = Readonly<{ outcome: Outcome; sentence: string; json: object }>;

/**
 * Checks histories and runs one after the other, prints a line for each, and returns the worst exit status.
 * @throws UsageError or ModelError if the options are wrong for every file
 */
export async function checkMany(
  paths: readonly string[],
  options: HistoryCommandOptions,
  { signal, isJson }: Readonly<{ signal: AbortSignal; isJson: boolean }>,
): Promise<number> {
  refuseWrongOptions(paths, options);
  const found: Outcome[] = [];
  for (const path of paths) {
    const { outcome, sentence, json } = await checkOne(path, options, signal).catch(ofError);
    const named = sentence.startsWith(`${path}:`) ? sentence : `${path}: ${sentence}`;
    const line = `${outcome.toUpperCase().padEnd(7)} ${named.replaceAll(/\s*\n\s*/g, ' ')}\n`;
    printResult({ json: isJson }, { path, ...json, exitStatus: statuses[outcome] }, () => line);
    found.push(outcome);
  }
  const occurred = outcomes.filter((outcome) => found.includes(outcome));
  const counts = occurred.map((outcome) => `${found.filter((one) => one === outcome).length} ${outcome}`);
  const advice = found.includes('invalid') ? ' Check one alone to see its explanation.' : '';
  if (!isJson) process.stdout.write(`${paths.length} histories: ${counts.join(', ')}.${advice}\n`);
  return statuses[occurred[0] ?? 'unknown'];
}

function refuseWrongOptions(paths: readonly string[], options: HistoryCommandOptions): void {
  const { model } = fileCheckOptions(options);
  if (model !== undefined && !isModelFile(model)) knownModel(model);
  const output = (['html', 'minimal'] as const).find((name) => options[name] !== undefined);
  if (output !== undefined)
    throw new UsageError(
      `--${output} writes the violation of one history, but there are ${paths.length}. Name only one.`,
    );
  if (paths.filter((path) => isStandardInput(path) && !path.includes('/fd/')).length > 1)
    throw new UsageError('standard input can be read only once; name it once.');
}

async function checkOne(path: string, options: HistoryCommandOptions, signal: AbortSignal): Promise<Checked> {
  // After an interrupt, a run is not judged, because that would replace its report.
  if (!signal.aborted && !isStandardInput(path) && isRun(path)) {
    const { results } = await (await import('./check-run.ts')).recheckedRun(path, options, signal);
    const outcome = outcomes.find((one) => statuses[one] === results.exitStatus) ?? 'failed';
    return { outcome, sentence: results.sentence, json: results };
  }
  const check = await historyCheck(path, fileCheckOptions(options), signal);
  return { outcome: check.verdict.kind, sentence: sentenceOf(check), json: { version: 2, ...check } };
}

function sentenceOf({ verdict, file }: FileCheck): string {
  const sentences =
    verdict.kind === 'unknown'
      ? verdict.reasons
      : verdict.kind === 'valid'
        ? verdict.evidence
        : [verdict.anomaly ?? verdict.evidence[0]];
  const torn = file?.tornTail === true ? ' The last line was incomplete and is ignored.' : '';
  return `${verdict.model === 'auto' ? '' : `as ${verdict.model}: `}${sentences.join(' ')}${torn}`;
}

function ofError(error: unknown): Checked {
  if (error instanceof ModelFileError) throw error;
  const sentence = errorLine(error);
  const outcome = errorStatus(error) === exitStatus.usage ? 'refused' : 'failed';
  return { outcome, sentence, json: { version: 2, error: sentence } };
}
