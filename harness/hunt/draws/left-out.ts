import { firstStartName } from '#nemesis';
import { traitsOf } from '../../plan/environment-traits.ts';
import type { Combination } from '../runs/combination.ts';
import type { Combinations } from './combinations.ts';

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
    ...(sparesFirstStart ? ['crashes in the very first start of a node, because they mostly test the database'] : []),
  ];
}
