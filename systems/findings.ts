import { existsSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { packageRoot } from '#foundation';
import { newBugs } from './new-bugs.ts';
import type { FindingOptions, PublishedBug } from './published-bug.ts';
import { realBugs } from './real-bugs.ts';
import { weaknesses } from './weaknesses.ts';

/** All findings, in the order of `ballotproof findings`. */
export const findings: readonly PublishedBug[] = [...newBugs, ...realBugs, ...weaknesses];

/** The test file that shows a finding in the simulator; null: it has only its options. */
export function findingFile({ name }: PublishedBug): string | null {
  const path = fileURLToPath(new URL(`examples/findings/${name}.yaml`, packageRoot));
  return existsSync(path) ? path : null;
}

/** The options that reproduce a finding, or those of its control. */
export function findingOptions({ options, control }: PublishedBug, isControl: boolean): FindingOptions {
  const all = isControl ? { ...options, ...control } : options;
  return Object.fromEntries(Object.entries(all).filter(([, value]) => value.length > 0));
}

/** The command line that reproduces a finding, or that of its control. */
export function findingArguments(finding: PublishedBug, isControl: boolean): readonly string[] {
  const given = Object.entries(findingOptions(finding, isControl)).flatMap(([name, values]) =>
    [values].flat().flatMap((value) => [`--${name}`, value]),
  );
  return ['run', finding.workload, ...given];
}
