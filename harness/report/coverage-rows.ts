import type { FaultCoverage } from '#harness/judge';
import type { SystemTable } from '#interfaces';
import { namedFaults } from '#nemesis';

/** The planned faults, with the gaps as notes. */
export function coverageTable(coverage: readonly FaultCoverage[]): SystemTable {
  return { heading: 'Coverage', rows: coverageRows(coverage), notes: neverHappened(coverage) };
}

/** The faults that were planned, one row each. */
export function coverageRows(coverage: readonly FaultCoverage[]): readonly (readonly (string | number)[])[] {
  return [
    ['fault', 'target', 'effective', 'without effect', 'skipped'],
    ...coverage
      .filter(isPlanned)
      .map(({ fault, target, effective, withoutEffect, skipped }) => [
        fault,
        target ?? '-',
        effective,
        withoutEffect,
        skipped,
      ]),
  ];
}

/** Lists the gaps in sentences. */
export function neverHappened(coverage: readonly FaultCoverage[]): readonly string[] {
  const { faults, targets, kinds } = coverageGaps(coverage);
  return [
    ...sentence('Never happened', faults, ', '),
    ...sentence('Targets never hit', targets, '; '),
    ...sentence('Not requested', kinds, ', '),
  ];
}

/** The `faults` and `targets` that the run could have drawn, and the `kinds` that were not requested. */
export function coverageGaps(
  coverage: readonly FaultCoverage[],
): Readonly<Record<'faults' | 'targets' | 'kinds', readonly string[]>> {
  const asked = coverage.filter(({ isAsked }) => isAsked);
  const planned = new Set(asked.filter(isPlanned).map(({ fault }) => fault));
  const faults = new Set(asked.map(({ fault }) => fault).filter((fault) => !planned.has(fault)));
  const targets = [...planned].flatMap((fault) => {
    // The episodes of a dense run aim their faults without naming a target.
    if (coverage.some((each) => each.fault === fault && each.target === null && isPlanned(each))) return [];
    const missing = asked.filter((each) => each.fault === fault && !isPlanned(each)).map(({ target }) => target);
    return missing.length === 0 ? [] : [`${fault} on ${missing.join(', ')}`];
  });
  const kinds = asked.map(({ kind }) => kind);
  // Most systems declare no quorums, so they could not ask for the faults along them.
  const others = namedFaults.filter(
    ({ kind }) => ![...kinds, 'quorum', 'quorums'].includes(kind) && coverage.some((each) => each.kind === kind),
  );
  return { faults: [...faults], targets, kinds: others.map(({ word }) => word) };
}

function sentence(what: string, names: readonly string[], separator: string): readonly string[] {
  return names.length === 0 ? [] : [`${what}: ${names.join(separator)}`];
}

function isPlanned({ effective, withoutEffect, skipped }: FaultCoverage): boolean {
  return effective + withoutEffect + skipped > 0;
}
