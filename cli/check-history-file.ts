import {
  deliveries,
  type FileCheck,
  type FileCheckOptions,
  fieldMeanings,
  formats,
  type Mapping,
  type Progress,
} from '#checker';
import { durationMs, exitStatus, jsonOrNull, oneOf, oneScreen, sizeBytes, UsageError } from '#foundation';
import { isStandardInput, withStandardInput } from './check-standard-input.ts';
import { assertWritable, writeExplanation } from './explanation-files.ts';
import { fileCheckAnswer } from './file-check-answer.ts';
import { clearLine, printResult } from './print.ts';

/** The unparsed options. */
export type HistoryCommandOptions = MappingOptions &
  Readonly<{
    model?: string;
    format?: string;
    byKey?: boolean;
    consistency?: string;
    delivery?: string;
    initial?: string;
    nilReads?: string;
    ignoreResults?: boolean;
    unwrittenReads?: string;
    deferredWrites?: boolean;
    linearizableKeys?: boolean;
    sequentialKeys?: boolean;
    wfrKeys?: boolean;
    timeLimit?: string;
    memory?: string;
    html?: string;
    minimal?: string;
  }>;

/** The options that apply only to history files. */
export const historyFlags = [
  { name: 'model', flag: '--model' },
  { name: 'format', flag: '--format' },
  { name: 'fields', flag: '--fields' },
  { name: 'outcomes', flag: '--outcomes' },
  { name: 'ignoreFields', flag: '--ignore-fields' },
  { name: 'order', flag: '--order' },
  { name: 'byKey', flag: '--by-key' },
  { name: 'consistency', flag: '--consistency' },
  { name: 'delivery', flag: '--delivery' },
  { name: 'initial', flag: '--initial' },
  { name: 'nilReads', flag: '--nil-reads' },
  { name: 'ignoreResults', flag: '--ignore-results' },
  { name: 'unwrittenReads', flag: '--unwritten-reads' },
  { name: 'deferredWrites', flag: '--deferred-writes' },
  { name: 'linearizableKeys', flag: '--linearizable-keys' },
  { name: 'sequentialKeys', flag: '--sequential-keys' },
  { name: 'wfrKeys', flag: '--wfr-keys' },
  { name: 'timeLimit', flag: '--time-limit' },
  { name: 'memory', flag: '--memory' },
  { name: 'html', flag: '--html' },
  { name: 'minimal', flag: '--minimal' },
] as const;

export const historyDefaults = { timeLimit: '600' } as const;

/** Checks a history file, prints the result and returns the exit status. */
export async function checkHistoryFile(
  path: string,
  options: HistoryCommandOptions,
  { signal, isJson }: Readonly<{ signal: AbortSignal; isJson: boolean }>,
): Promise<number> {
  const asked = fileCheckOptions(options);
  assertWritable(path, options);
  const check = await historyCheck(path, asked, signal);
  const { explanationForms } = await import('./check-parts.ts');
  const { kind, explanations = [], anomaly } = check.verdict;
  const forms = explanations.length === 0 ? null : explanationForms(explanations, anomaly);
  // The verdict is printed first, so that a full disk cannot hide it.
  const fileCount = [options.html, options.minimal].filter((file) => file !== undefined).length;
  printResult({ json: isJson }, { version: 2, path, ...check }, () =>
    oneScreen(fileCheckAnswer(check, forms, { isDrawn: options.html !== undefined }), fileCount),
  );
  const written = writeExplanation(forms, kind, options).map((line) => `${line}\n`);
  (isJson ? process.stderr : process.stdout).write(written.join(''));
  return exitStatus[kind];
}

/** The explained verdict on a history file or on standard input. */
export async function historyCheck(path: string, options: FileCheckOptions, signal: AbortSignal): Promise<FileCheck> {
  const asked = { ...options, explain: true, signal, onProgress: showProgress };
  const { checkFileSoon } = await import('./check-parts.ts');
  const checked = (file: string): Promise<FileCheck> => checkFileSoon(file, asked);
  const check = await (isStandardInput(path) ? withStandardInput(path, signal, checked) : checked(path));
  const { kind, reasonId = 'undecidedChecker' } = check.verdict;
  return kind === 'unknown' ? { ...check, verdict: { ...check.verdict, reasonId } } : check;
}

/** @throws UsageError */
export function fileCheckOptions({
  model,
  format = 'auto',
  byKey,
  consistency,
  delivery,
  initial,
  nilReads,
  ignoreResults,
  unwrittenReads,
  deferredWrites,
  linearizableKeys,
  sequentialKeys,
  wfrKeys,
  timeLimit = historyDefaults.timeLimit,
  memory,
  ...others
}: HistoryCommandOptions): FileCheckOptions {
  return {
    ...askedMapping(others),
    ...(model === undefined ? {} : { model }),
    ...(consistency === undefined ? {} : { consistency }),
    ...(delivery !== undefined && { delivery: oneOf('--delivery', delivery, deliveries) }),
    ...(initial === undefined ? {} : { initial: initialState(initial) }),
    ...(nilReads === undefined ? {} : { nilReads: oneOf('--nil-reads', nilReads, ['value', 'unknown'] as const) }),
    ...(unwrittenReads === undefined
      ? {}
      : {
          unwrittenReads: oneOf('--unwritten-reads', unwrittenReads, [
            'initial-state',
            'garbage-read',
            'ignored',
          ] as const),
        }),
    ...(ignoreResults === true && { ignoreResults }),
    ...(deferredWrites === true && { deferredWrites }),
    linearizableKeys,
    sequentialKeys,
    writesFollowReads: wfrKeys,
    format: oneOf('--format', format, ['auto', ...formats]),
    byKey: byKey === true ? true : 'auto',
    timeLimitMs: durationMs('--time-limit', timeLimit, { bare: 'seconds', minMs: 1, maxMs: 1e9 }),
    ...(memory !== undefined && {
      memoryLimitBytes: sizeBytes('--memory', memory, { bare: 'MB', minBytes: 64 * 2 ** 20, maxBytes: 1e6 * 2 ** 20 }),
    }),
  };
}

function initialState(text: string): unknown {
  const parsed = jsonOrNull(text);
  if (parsed !== null || text.trim() === 'null') return parsed;
  throw new UsageError(`--initial takes JSON, such as 0, '"empty"' or '{"x": 0}', not '${text}'.`);
}

/** Updates one progress line on a terminal; prints nothing elsewhere. */
function showProgress({ done, total, operationsPerSecond, remainingMs }: Progress): void {
  if (!process.stderr.isTTY) return;
  const remaining = remainingMs === null ? '' : `, ${Math.ceil(remainingMs / 1000)} s left`;
  process.stderr.write(
    `${clearLine}checked ${done} of ${total} operations, ${Math.round(operationsPerSecond)}/s${remaining}`,
  );
  if (done >= total) process.stderr.write(clearLine);
}

/** The unparsed options that say how to read the fields of a history. Each list has one text per use of its option. */
type MappingOptions = Readonly<{
  fields?: readonly string[];
  outcomes?: readonly string[];
  ignoreFields?: readonly string[];
  order?: string;
}>;

/** @throws UsageError */
function askedMapping({ fields, outcomes, ignoreFields, order }: MappingOptions): Mapping {
  const named = pairs('--fields', fields ?? [], 'outcome=status,value=payload').map(
    ([meaning, name]) => [oneOf('--fields', meaning, fieldMeanings), name] as const,
  );
  const twice = named.find(
    ([meaning, name], index) => named.findIndex((each) => each[0] === meaning || each[1] === name) < index,
  );
  if (twice)
    throw new UsageError(`--fields takes each meaning and each name once, but ${twice.join('=')} repeats one.`);
  const meant = pairs('--outcomes', outcomes ?? [], 'stored=ok,busy=fail').map(
    ([word, type]) => [word, oneOf('--outcomes', type, ['ok', 'fail', 'info', 'invoke'] as const)] as const,
  );
  return {
    ...(fields && { fields: Object.fromEntries(named) }),
    ...(outcomes && { outcomes: Object.fromEntries(meant) }),
    ...(ignoreFields && { ignoreFields: items(ignoreFields) }),
    ...(order !== undefined && { order: oneOf('--order', order, ['lines', 'time'] as const) }),
  };
}

function pairs(option: string, texts: readonly string[], example: string): readonly (readonly [string, string])[] {
  return items(texts).map((item) => {
    const [, left, right] = /^(.+?)\s*=\s*([^=]+)$/.exec(item) ?? [];
    if (left === undefined || right === undefined)
      throw new UsageError(`${option} takes pairs such as ${example}, not "${item}".`);
    return [left, right];
  });
}

function items(texts: readonly string[]): readonly string[] {
  return texts.flatMap((text) => text.split(',')).map((item) => item.trim());
}
