import { isObject } from '#foundation';
import { onlyRows } from '../history/only-rows.ts';
import type { OperationTable } from '../history/operation-table.ts';
import { partitions } from '../linearizability/partitions.ts';
import { strongestVerdict, type Verdict } from '../verdict.ts';
import type { InitialState, PlainChecker } from './plain-checker.ts';
import type { PlainResult } from './plain-result.ts';

/** A result in Jepsen's form: names with hyphens, and `valid?`. */
export type JepsenResult = Readonly<Record<string, unknown>>;

const shownLength = 200;
const keysShownMax = 5;
const examplesMax = 5;

/**
 * The verdict of a plain checker, with details in Jepsen's form. Each key of a history is checked alone, as by `jepsen.independent`;
 * then the details have `results` by key, and `failures`.
 */
export function plainVerdict(table: OperationTable, checker: PlainChecker, initial?: InitialState): Verdict {
  const { judge } = checker;
  const errorIn = (part: OperationTable, { kind }: PlainResult<object>): readonly string[] =>
    kind === 'invalid' ? [checker.sentence(part, initial) ?? []].flat() : [];
  if (!table.key.some((key) => key >= 0)) {
    const result = judge(table, initial);
    return verdictOf(result.kind, [...errorIn(table, result), ...factsOf(result)], jepsenResult(result));
  }
  const results = partitions(table).map(({ key, rows }) => {
    const part = onlyRows(table, [...rows]);
    const result = judge(part, initial);
    return { key: String(key), result, errors: errorIn(part, result) };
  });
  const kind = strongestVerdict(results.map(({ result }) => result.kind));
  const failures = results.filter(({ result }) => result.kind === 'invalid').map(({ key }) => key);
  const worst = results.filter(({ result }) => result.kind === kind).slice(0, keysShownMax);
  const details = {
    'valid?': validOf(kind),
    results: Object.fromEntries(results.map(({ key, result }) => [key, jepsenResult(result)])),
    failures,
  };
  const reported =
    kind === 'valid'
      ? [
          `${table.size} operations were checked.`,
          ...results
            .flatMap(({ key, result: { note } }) => (note === undefined ? [] : `Key ${key}: ${note}`))
            .slice(0, keysShownMax),
        ]
      : worst.flatMap(({ key, result }) => factsOf(result).map((fact) => `Key ${key}: ${fact}`));
  return verdictOf(
    kind,
    [
      ...worst.flatMap(({ key, errors }) => errors.map((error) => `Key ${key}: ${error}`)),
      `${results.length} ${results.length === 1 ? 'key' : 'keys'}, of which ${failures.length} ${failures.length === 1 ? 'fails' : 'fail'}.`,
      ...reported,
    ],
    details,
  );
}

function verdictOf(kind: Verdict['kind'], sentences: readonly string[], details: JepsenResult): Verdict {
  return kind === 'unknown' ? { kind, reasons: sentences, details } : { kind, evidence: sentences, details };
}

/** All counts in one sentence, then each list that is not empty. Long ones are shortened. */
function factsOf(result: PlainResult<object>): readonly string[] {
  const facts = Object.entries(jepsenResult(result)).filter(([name]) => name !== 'valid?');
  const counts = facts
    .filter(([, value]) => typeof value === 'number')
    .map(([name, value]) => `${name} ${String(value)}`);
  const others = facts
    .filter(([, value]) => typeof value === 'object' && value !== null && Object.keys(value).length > 0)
    .filter(([, value]) => !hasSentences(value))
    .map(([name, value]) => `${name}: ${cut(JSON.stringify(value))}`);
  const why = result.kind === 'unknown' ? [result.error ?? 'No checkable operation was observed.'] : [];
  return [
    ...why,
    ...lossIn(result),
    ...(result.note === undefined ? [] : [result.note]),
    ...(counts.length === 0 ? [] : [`${counts.join(', ')}.`]),
    ...others,
  ];
}

/** Whether a list has errors with their own sentences. The first of them leads the verdict. */
function hasSentences(list: unknown): boolean {
  return Array.isArray(list) && list.every((error) => isObject(error) && 'sentence' in error && 'type' in error);
}

/** A sentence about lost elements, which is more informative than the counts. */
function lossIn(result: PlainResult<object>): readonly string[] {
  const { lost } = result as Readonly<{ lost?: unknown }>;
  if (!Array.isArray(lost) || lost.length === 0) return [];
  const examples = lost.slice(0, examplesMax).map((element) => JSON.stringify(element));
  const more = lost.length > examplesMax ? ', …' : '';
  return [
    `${lost.length} ${lost.length === 1 ? 'element that was acknowledged or read is' : 'elements that were acknowledged or read are'} lost: ${examples.join(', ')}${more}.`,
  ];
}

function jepsenResult({ kind, ...facts }: PlainResult<object>): JepsenResult {
  return {
    'valid?': validOf(kind),
    ...Object.fromEntries(Object.entries(facts).map(([name, value]) => [hyphened(name), value])),
  };
}

function validOf(kind: Verdict['kind']): boolean | 'unknown' {
  return kind === 'unknown' ? kind : kind === 'valid';
}

function hyphened(name: string): string {
  return name.replaceAll(/[A-Z]/g, (letter) => `-${letter.toLowerCase()}`);
}

function cut(text: string): string {
  return text.length <= shownLength ? text : `${text.slice(0, shownLength)}…`;
}
