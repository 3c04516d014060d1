import type { NightSummary } from './night.ts';
import { testedSystems } from './tested-systems.ts';

/** Nights side by side, a column for each: their verdicts, systems and findings, and the verdicts of each command. Pure. */
export function compareNights(nights: readonly NightSummary[]): readonly (readonly string[])[] {
  const fingerprints = new Set(nights.flatMap(({ findings }) => findings.map(({ fingerprint }) => fingerprint)));
  const commands = new Set(nights.flatMap(({ records }) => records.map(({ command }) => command)));
  const tested = nights.map(({ records }) => testedSystems(records));
  const systems = new Set(tested.flatMap((versions) => [...versions.keys()]));
  return [
    ['verdict', ...nights.map(({ verdict }) => verdict)],
    ...Array.from(systems, (name) => [`system ${name}`, ...tested.map((each) => each.get(name) ?? 'not recorded')]),
    ...Array.from(fingerprints, (each) => [`finding ${each}`, ...nights.map((night) => findingText(night, each))]),
    ...Array.from(commands, (command) => [command, ...nights.map((night) => verdictsText(night, command))]),
  ];
}

function findingText({ findings }: NightSummary, fingerprint: string): string {
  return findings.find((finding) => finding.fingerprint === fingerprint)?.state ?? '-';
}

function verdictsText({ records }: NightSummary, command: string): string {
  const byVerdict = Map.groupBy(
    records.filter((record) => record.command === command),
    ({ verdict }) => verdict,
  );
  return Array.from(byVerdict, ([verdict, { length }]) => `${length} ${verdict}`).join(', ') || 'not run';
}
