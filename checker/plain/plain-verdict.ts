import { onlyRows } from '../history/only-rows.ts';
import type { OperationTable } from '../history/operation-table.ts';
import { partitions } from '../linearizability/partitions.ts';
import { isScalar } from '../models/json.ts';
import { strongestVerdict, type Verdict } from '../verdict.ts';
import type { InitialState, PlainChecker } from './plain-checker.ts';
import type { PlainResult } from './plain-result.ts';

/** A result in Jepsen's form: names with hyphens, and `valid?`. */
export type JepsenResult = Readonly<Record<string, unknown>>;

const keysShownMax = 5;
const elementsShownMax = 20;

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

/** All counts in one sentence, then, unless all is well, the beginning of each list of elements. Lists of operations are only in the details. */
function factsOf(result: PlainResult<object>): readonly string[] {
  const facts = Object.entries(jepsenResult(result)).filter(([name]) => name !== 'valid?');
  const counts = facts
    .filter(([, value]) => typeof value === 'number')
    .map(([name, value]) => `${name} ${String(value)}`);
  const others = facts.flatMap(([name, value]) =>
    Array.isArray(value) && value.length > 0 && value.every(isScalar) ? `${name}: ${listStart(value)}` : [],
  );
  const why = result.kind === 'unknown' ? [result.error ?? 'No checkable operation was observed.'] : [];
  return [
    ...why,
    ...(result.note === undefined ? [] : [result.note]),
    ...(counts.length === 0 ? [] : [`${counts.join(', ')}.`]),
    ...(result.kind === 'valid' ? [] : others),
  ];
}

function listStart(elements: readonly unknown[]): string {
  const more = elements.length - elementsShownMax;
  return `${JSON.stringify(elements.slice(0, elementsShownMax))}${more > 0 ? ` and ${more} more` : ''}`;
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
