import { seededRng, UsageError, wholeNumber } from '#foundation';
import { type CapableSystem, requireCapabilities } from '#harness/plan';
import { otherQuorums } from '#nemesis';
import { nodeNames, passThrough, type QuorumSystem, safetySideBySide, systemText } from '#quorums';
import type { SystemDefinition } from '../definition.ts';
import { quorumsArgument } from './declared-quorums.ts';
import { unpassable } from './plan-declared-quorums.ts';
import { refuseUnsafeQuorums } from './quorum-options.ts';
import { readQuorumSystem } from './quorums-file.ts';

type Asked = Readonly<{ changeTo?: string; unsafeQuorums?: boolean; nemesis?: string; seed?: string }>;

/**
 * The quorums to which the nodes of a run change: those of `--change-to`, or else random sizes that can run beside `from`. All windows
 * have the same ones, because two such settings need not be safe with each other. Null: the run has no rolling change.
 * @throws UsageError
 */
export function planRollingChange(
  asked: Asked,
  from: QuorumSystem | null,
  system: CapableSystem,
  definition: SystemDefinition,
): QuorumSystem | null {
  const { changeTo, nemesis = changeTo === undefined ? '' : 'quorum-change' } = asked;
  const word = /(?:^|,)\s*(quorum-change|quorums)\s*(?:,|$)/.exec(nemesis)?.[1];
  const isAsked = word !== undefined;
  if (!isAsked && changeTo === undefined) return null;
  const what = changeTo === undefined ? `--nemesis ${word}` : '--change-to';
  requireCapabilities(system, ['quorum-change', 'persistence'], what);
  if (!isAsked) throw new UsageError('--change-to has no effect without its fault; add quorum-change to --nemesis.');
  if (from === null) return null;
  if (changeTo === undefined) {
    const fits = (to: QuorumSystem): boolean => unpassable(to, system.name, definition) === null && canMix(from, to);
    const found = from.kind === 'cardinality' ? otherQuorums(from, fits) : [];
    const seed = wholeNumber('--seed', asked.seed ?? '0', 0, Number.MAX_SAFE_INTEGER);
    if (found.length > 0) return seededRng(seed).fork('change-to').pick(found);
    throw new UsageError(`${what}: no other sizes can run beside ${systemText(from)}; name quorums with --change-to.`);
  }
  const to = readQuorumSystem(changeTo, what);
  const objection = objectionTo(from, to) ?? unpassable(to, system.name, definition);
  if (objection !== null) throw new UsageError(`${what}: ${objection}`);
  if (asked.unsafeQuorums !== true) refuseUnsafeChange(from, to);
  return to;
}

function objectionTo(from: QuorumSystem, to: QuorumSystem): string | null {
  if (quorumsArgument(from) === quorumsArgument(to)) {
    return `the nodes already start with ${systemText(to)}; name other quorums here or in --quorums.`;
  }
  if (nodeNames(from).join() === nodeNames(to).join()) return null;
  return `the quorums ${systemText(to)} have other nodes than ${systemText(from)}; a change keeps the nodes and their order.`;
}

function canMix(one: QuorumSystem, other: QuorumSystem): boolean {
  return safetySideBySide(one, other) === 'safe';
}

function refuseUnsafeChange(from: QuorumSystem, to: QuorumSystem): void {
  refuseUnsafeQuorums(to);
  if (canMix(from, to)) return;
  const between = passThrough(from, to);
  const isWay = between?.kind === 'cardinality'; // a list of quorums is too long for a message
  throw new UsageError(
    `--change-to: quorums of ${systemText(from)} and of ${systemText(to)} need not share a node, so a rolling restart can lose writes.${isWay ? ` Change to ${quorumsArgument(between)} first, and let all nodes catch up.` : ''} For a negative control, add --unsafe-quorums.`,
  );
}
