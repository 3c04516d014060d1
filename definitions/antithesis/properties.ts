import type { Op, SeenAssertion } from '#checker';
import { isFailedAssertion } from '#checker';
import type { HarnessRecord, Property } from '#interfaces';
import { commandOf } from './commands-workload.ts';

/** The commands and the assertions of a run, each with its result. `allowed`: the names of those that may fail. */
export function properties(
  { ops, setUp, assertions = [] }: HarnessRecord,
  allowed: readonly string[],
): readonly Property[] {
  const starts = Map.groupBy(
    ops.filter(({ process }) => process !== 'nemesis'),
    commandOf,
  );
  const names = new Set([
    ...(setUp?.commands ?? []).map(({ template, name }) => `${template}/${name}`),
    ...starts.keys(),
  ]);
  const byMessage = Map.groupBy(assertions, ({ message }) => message);
  const all: readonly Property[] = [
    ...[...names].toSorted().map((name) => ({ kind: 'command', name, result: ofCommand(starts.get(name) ?? []) })),
    ...[...byMessage.keys()].toSorted().map((name) => {
      const seen = byMessage.get(name) ?? [];
      return { kind: kindOf(seen[0] as SeenAssertion), name, result: ofAssertion(seen) };
    }),
  ];
  return all.map((one) =>
    one.result === 'failed' && allowed.includes(one.name) ? { ...one, result: 'failed, but allowed' } : one,
  );
}

function kindOf({ kind, mustHit }: SeenAssertion): string {
  return kind === 'always' && !mustHit ? 'always or unreachable' : kind;
}

function ofCommand(ops: readonly Op[]): Property['result'] {
  if (ops.some(({ type }) => type === 'fail')) return 'failed';
  return ops.some(({ type }) => type === 'ok') ? 'passed' : 'never reached';
}

/** An assertion that need not be reached passes unless it fails. A `sometimes` is reached when it is true. */
function ofAssertion(seen: readonly SeenAssertion[]): Property['result'] {
  if (seen.some(isFailedAssertion)) return 'failed';
  const isMet = ({ kind, result, mustHit }: SeenAssertion): boolean =>
    kind === 'sometimes' ? result === 'true' : result !== 'declared' || !mustHit;
  return seen.some(isMet) ? 'passed' : 'never reached';
}
