import type { FaultCoverage } from '#harness/judge';
import type { SystemTable } from '#interfaces';

/** The planned faults, with the targets that they have missed as a note. */
export function coverageTable(coverage: readonly FaultCoverage[]): SystemTable {
  return { heading: 'Coverage', rows: coverageRows(coverage), notes: missedTargets(coverage) };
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

/** The targets that the planned faults could have drawn, in a sentence. */
export function missedTargets(coverage: readonly FaultCoverage[]): readonly string[] {
  const asked = coverage.filter(({ isAsked }) => isAsked);
  const targets = [...new Set(asked.filter(isPlanned).map(({ fault }) => fault))].flatMap((fault) => {
    // The episodes of a dense run aim their faults without naming a target.
    if (coverage.some((each) => each.fault === fault && each.target === null && isPlanned(each))) return [];
    const missing = asked.filter((each) => each.fault === fault && !isPlanned(each)).map(({ target }) => target);
    return missing.length === 0 ? [] : [`${fault} on ${missing.join(', ')}`];
  });
  return targets.length === 0 ? [] : [`Targets never hit: ${targets.join('; ')}`];
}

function isPlanned({ effective, withoutEffect, skipped }: FaultCoverage): boolean {
  return effective + withoutEffect + skipped > 0;
}
