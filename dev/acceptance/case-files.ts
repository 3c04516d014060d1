import { readdirSync } from 'node:fs';

const suffix = '.acceptance.test.ts';

/** The former numbers of the cases, which scripts still use. The missing numbers have no case. */
const formerNumbers: ReadonlyMap<string, string> = new Map([
  ['1', 'fresh-machine'],
  ['2', 'in-memory-cluster'],
  ['3', 'safe-settings'],
  ['4', 'negative-controls'],
  ['5', 'unsafe-quorums'],
  ['6', 'interruptions'],
  ['7', 'parallel-runs'],
  ['8', 'node-benchmark'],
  ['9', 'junk'],
  ['11', 'safe-settings-docker'],
  ['12', 'negative-controls-docker'],
  ['14', 'leases'],
  ['16', 'unsafe-settings-sweep'],
  ['17', 'counterexamples'],
  ['18', 'counterexamples-docker'],
  ['19', 'quorum-faults'],
  ['20', 'availability'],
  ['21', 'availability-docker'],
  ['22', 'even-nodes'],
  ['25', 'mutants'],
  ['26', 'mutants-process'],
  ['27', 'mutants-docker'],
  ['28', 'shrunk-failures'],
  ['29', 'replayed-runs'],
  ['30', 'replayed-runs-docker'],
  ['31', 'small-scopes'],
  ['32', 'convicted-runs'],
]);

/** The names of all cases: their file names without the suffix. */
export function caseNames(): readonly string[] {
  const files = readdirSync(import.meta.dirname).filter((name) => name.endsWith(suffix));
  return files.map((name) => name.slice(0, -suffix.length)).toSorted();
}

/** Finds a case by its name or former number, and returns its name; null: no such case. */
export function caseNamed(nameOrNumber: string): string | null {
  const name = formerNumbers.get(nameOrNumber) ?? nameOrNumber;
  return caseNames().includes(name) ? name : null;
}

/** Relative to the project's directory. */
export function caseFile(name: string): string {
  return `dev/acceptance/${name}${suffix}`;
}
