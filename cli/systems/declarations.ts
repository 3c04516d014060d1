import { type LoadedDefinition, testedDefinition } from '#definitions';
import type { CheckFinding, Declarations } from '#harness/doctor';

/** `workload`: the one that is tried anyway. `isOnlyWorkload`: the user has named it. */
type Asked = Readonly<{ environment: string; workload: string; isOnlyWorkload: boolean; set: readonly string[] }>;

/** What `systems check` tries of a definition, and a finding for each declaration that it leaves out. */
export function declarationsOf(
  loaded: LoadedDefinition,
  { environment, workload, isOnlyWorkload, set }: Asked,
): Declarations & Readonly<{ leftOut: readonly CheckFinding[] }> {
  const { members, upgrade, versions, changeQuorums, deduplicates = false, hunt, settings } = loaded.definition;
  const offer = testedDefinition(loaded).plan({ environment, workload, set }, 'register');
  const isSet = (key: string): boolean => set.some((one) => one.startsWith(`${key}=`)) || Boolean(settings?.[key]);
  const workloads = isOnlyWorkload ? [] : offer.workloads.filter((name) => name !== workload);
  const faults = new Set([
    ...Object.keys({ ...offer.actions, ...offer.customFaults }),
    ...(members === undefined ? [] : ['remove-member', 'replace-member']),
    ...(upgrade !== undefined || (versions !== undefined && isSet('upgrade')) ? ['upgrade'] : []),
    ...(changeQuorums === undefined ? [] : ['quorum-change']),
  ]);
  const isWanted = (name: string): boolean => hunt?.without?.includes(name) !== true;
  const leftOut = [
    ...[...workloads, ...faults].flatMap((name) => (isWanted(name) ? [] : `${name}: "hunt.without" names it`)),
    ...(versions === undefined || isSet('version') ? [] : ['versions: name one with --set version=NUMBER']),
  ];
  return {
    workloads: workloads.filter(isWanted),
    faults: [...faults].filter(isWanted),
    deduplicates,
    leftOut: leftOut.map((text) => ({ kind: 'skipped', text })),
  };
}
