import { type TestedSystem, traitsOf } from '#harness/plan';
import { allowsOutcome, faultTraits, firstStartName, kindOfWord, namedFaults, survivedFaults } from '#nemesis';
import type { Combination } from '../runs/combination.ts';
import { type Combinations, offeredFault } from './combinations.ts';

const unlisted = 'which hunt.faults does not list';
const howToAddPower = 'To try them, add "hunt: { faults: [power] }"';

/** The faults that a user may expect of a hunt, and that it never draws. Each text continues `Not tested:`, and has no full stop. */
export function leftOutFaults(combinations: Combinations, first: Combination): readonly string[] {
  const { fixed, hasQuorums, isStack } = combinations;
  const { isVirtual } = traitsOf(fixed.environment);
  const power =
    isVirtual && hasQuorums
      ? `power failures outside of scenes. ${howToAddPower}`
      : `power failures, so a missing sync stays unnoticed. ${howToAddPower}`;
  // Only the first start is spared. A fault that waits for a start or for a call may still strike while a node starts again.
  const asksForFirstStart = fixed.episodes?.includes(firstStartName) || /(?:log-line|function)=/.test(fixed.when ?? '');
  const sparesFirstStart = isVirtual && isStack && fixed.nemesis === undefined && !asksForFirstStart;
  return [
    ...(combinations.lacksPower(first) ? [power] : []),
    ...keptContainers(combinations),
    ...(sparesFirstStart ? ['crashes in the very first start of a node, because they mostly test the database'] : []),
  ];
}

/** A service without a volume promises no data, so it would be unfair to take its files away. */
function keptContainers({ roles, fixed, hasNewContainers }: Combinations): readonly string[] {
  const nodes = roles.flatMap((role) => (role.isRecreatable !== true ? role.nodes : []));
  if (!hasNewContainers || fixed.nemesis !== undefined || nodes.length === 0) return [];
  return [
    `new containers for ${nodes.join(', ')}, because only services with a volume and without "post_start" get them`,
  ];
}

/** The other faults that a hunt never draws, in the same form. The author of a change may not know the definition, so a gate names them all. */
export function otherLeftOutFaults(
  system: TestedSystem,
  combinations: Combinations,
  first: Combination,
): readonly string[] {
  const { fixed, actions } = combinations;
  // Each definition gets this entry, which its author has not written.
  const excluded = combinations.excluded.filter((name) => name !== 'clock');
  if (fixed.nemesis !== undefined) return ['all faults that --nemesis does not name'];
  const { can } = system.plan(fixed, 'register');
  const { faults = [], onlyWith = {} } = system.hunt ?? {};
  const drawn = combinations.faults(first).map(({ name }) => name);
  const usual = survivedFaults(can, []).map(({ name }) => name);
  const withData = survivedFaults(new Set([...can, 'persistence']), []).map(({ name }) => name);
  const offered = [...faults.map((entry) => offeredFault(entry).name), ...actions];
  const reasonOf = (name: string): string | null => {
    if (allowsOutcome(drawn, name) || (name === 'power' && combinations.lacksPower(first))) return null;
    if (name === 'recreate' && !combinations.roles.some(({ isRecreatable }) => isRecreatable)) return null;
    const { excludedWith = name } = faultTraits(kindOfWord(name) ?? 'own');
    if (excluded.includes(name) || excluded.includes(excludedWith)) return 'because of hunt.without';
    if (name in onlyWith) return 'because of hunt.onlyWith';
    const isPossible = combinations.refusal({ ...first, faults: [{ name }] }) === null;
    if (usual.includes(name) || offered.includes(name))
      return isPossible ? unlisted : 'which cannot run in this set-up';
    if (withData.includes(name)) return 'because the definition gives the nodes no {data}';
    return isPossible ? unlisted : null;
  };
  const names = new Set([...excluded, ...namedFaults.map(({ word }) => word), ...offered]);
  const phrases = [...Map.groupBy(names, reasonOf)].flatMap(([reason, all]) =>
    reason === null ? [] : `${all.join(', ')}, ${reason}`,
  );
  return phrases.length === 0 ? [] : [phrases.join('; ')];
}
