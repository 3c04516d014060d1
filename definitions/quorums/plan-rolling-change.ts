import { seededRng, UsageError, wholeNumber } from '#foundation';
import { type CapableSystem, requireCapabilities } from '#harness/plan';
import { otherQuorums } from '#nemesis';
import {
  changeSteps,
  examineSideBySide,
  nodeNames,
  pickNeededBy,
  type QuorumModel,
  type QuorumSystem,
  quorumObjection,
  safetySideBySide,
  systemText,
} from '#quorums';
import type { SystemDefinition } from '../definition.ts';
import { type ChangeMethod, isProcedure } from './change-method.ts';
import { quorumsArgument } from './declared-quorums.ts';
import { unpassable } from './plan-declared-quorums.ts';
import { quorumModelOf } from './quorum-model.ts';
import { refuseUnsafeQuorums } from './quorum-options.ts';
import { readQuorumSystem } from './quorums-file.ts';
import { settingsOnWay } from './settings-on-way.ts';

type Asked = Readonly<{
  changeTo?: string;
  unsafeQuorums?: boolean;
  nemesis?: string;
  seed?: string;
  workload?: string;
}>;

/**
 * The settings that the nodes of a run get in turn. They lead to those of `--change-to`, or else to random sizes that can run beside `from`.
 * All windows have the same ones, because two such settings need not be safe with each other. Null: the run has no rolling change.
 * @throws UsageError
 */
export function planRollingChange(
  asked: Asked,
  from: QuorumSystem | null,
  system: CapableSystem,
  definition: SystemDefinition,
  method: ChangeMethod,
): readonly QuorumSystem[] | null {
  const { changeTo, nemesis = changeTo === undefined ? '' : 'quorum-change' } = asked;
  const word = /(?:^|,)\s*(quorum-change|quorums)(?::calm)?\s*(?:,|$)/.exec(nemesis)?.[1];
  const isMixed = word === undefined && changeTo !== undefined && asksForScenes(nemesis);
  const isAsked = word !== undefined || isMixed;
  if (!isAsked && changeTo === undefined) return null;
  const what = changeTo === undefined ? `--nemesis ${word}` : '--change-to';
  requireCapabilities(system, ['quorum-change', 'persistence'], what);
  if (!isAsked)
    throw new UsageError(
      '--change-to has no effect without its fault; add quorum-change or quorum:scenes to --nemesis.',
    );
  if (from === null)
    throw new UsageError(
      `${what}: name the quorums before and after the change, such as --quorums 3/2/2 --change-to 4/3/3.`,
    );
  const model = quorumModelOf(definition);
  if (changeTo === undefined) {
    const fits = (to: QuorumSystem): boolean =>
      unpassable(to, system.name, definition) === null &&
      quorumObjection(to, model) === null &&
      safetySideBySide(from, to, model) === 'safe' &&
      // A change that nobody has asked for must be safe however the leaders pick.
      pickNeededBy([from, to], model) === null;
    const found = from.kind === 'cardinality' ? otherQuorums(from, fits) : [];
    const seed = wholeNumber('--seed', asked.seed ?? '0', 0, Number.MAX_SAFE_INTEGER);
    if (found.length > 0) return [seededRng(seed).fork('change-to').pick(found)];
    throw new UsageError(`${what}: no other sizes can run beside ${systemText(from)}; name quorums with --change-to.`);
  }
  const to = readQuorumSystem(changeTo, what);
  const unfit = unpassable(to, system.name, definition) ?? (isMixed ? whyUnmixable(from, to, method) : null);
  if (unfit !== null) throw new UsageError(`${what}: ${unfit}`);
  if (asked.unsafeQuorums !== true) refuseUnsafeQuorums(to, model);
  const isDirect = isMixed || (asked.unsafeQuorums === true && !isProcedure(method));
  const found = isDirect ? null : settingsOnWay(from, to, { method, model });
  const later = found?.every((one) => unpassable(one, system.name, definition) === null) === true ? found : [to];
  const objection = whyUnchangeable([from, ...later], definition, method);
  if (objection !== null) throw new UsageError(`${what}: ${objection}`);
  if (later !== found && asked.unsafeQuorums !== true && !isProcedure(method)) refuseUnsafeChange(from, to, model);
  if (later.length > 1 && model.catchesUp !== true && (asked.workload ?? 'register') !== 'register')
    throw new UsageError(
      `${what}: between the steps every key has to be written again, which needs the workload "register"; add that, or state "catchesUp" in "quorumModel".`,
    );
  return later;
}

/** Why one run cannot take the nodes of a definition through these settings, whether that is safe or not; null: it can. */
export function whyUnchangeable(
  settings: readonly QuorumSystem[],
  definition: SystemDefinition,
  method: ChangeMethod,
): string | null {
  if (isProcedure(method)) return null;
  const whys = settings.slice(1).map((to, place) => whyNoStep(settings[place] ?? to, to, definition, method));
  return whys.find((why) => why !== null) ?? null;
}

function whyNoStep(
  from: QuorumSystem,
  to: QuorumSystem,
  definition: SystemDefinition,
  method: ChangeMethod,
): string | null {
  const [before, after] = [nodeNames(from), nodeNames(to)];
  const joining = after.filter((node) => !before.includes(node));
  const leaving = before.filter((node) => !after.includes(node));
  if (joining.length > 0 && leaving.length > 0)
    return `${joining.join(', ')} would join and ${leaving.join(', ')} would leave at once; add nodes in one change, and remove nodes in another.`;
  const count = joining.length + leaving.length;
  if (method === 'members' && count !== 1)
    return `a change of members adds or removes one node, not ${count}; make one change for each node.`;
  // Claims, and nodes that take any quorums, may know a node only by its place in the quorums.
  const needsOrder = (quorumModelOf(definition).settable ?? 'sizes') === 'sizes' || definition.claims !== undefined;
  if (!needsOrder || before.every((node, place) => node === (after[place] ?? node))) return null;
  return `the nodes ${after.join(', ')} have other places than ${before.join(', ')}; keep their order, and list those that join or leave last.`;
}

/** Whether a value of `--nemesis` has `quorum:scenes`. */
export function asksForScenes(nemesis: string): boolean {
  return /(?:^|,)\s*quorum:scenes\s*(?:,|$)/.test(nemesis);
}

/** Why scenes cannot give some nodes the quorums `to`; null: they can. */
function whyUnmixable(from: QuorumSystem, to: QuorumSystem, method: ChangeMethod): string | null {
  if (quorumsArgument(from) === quorumsArgument(to))
    return `the nodes already start with ${systemText(to)}; name other quorums here or in --quorums.`;
  if (method !== 'rolling-restart')
    return 'message schedules restart nodes with these quorums, so they need "changeQuorums: rolling-restart"; use --nemesis quorum-change.';
  return nodeNames(to).length > nodeNames(from).length
    ? 'message schedules need all nodes from the start; give the quorums with more nodes in --quorums, and the others here.'
    : null;
}

function refuseUnsafeChange(from: QuorumSystem, to: QuorumSystem, model: QuorumModel): void {
  const { safety, disjoint, missedPick } = examineSideBySide(from, to, model);
  if (safety === 'safe') return;
  const both = `${systemText(from)} and of ${systemText(to)}`;
  const why =
    disjoint === null && missedPick !== null
      ? `among nodes of ${both}, a leader can miss a value that a fast round has chosen`
      : `quorums of ${both} need not share a node`;
  const [between] = changeSteps(from, to, model) ?? [];
  const isWay = between?.kind === 'cardinality'; // a list of quorums is too long for a message
  const then = model.catchesUp === true ? 'let all nodes catch up' : 'read or write every key again';
  throw new UsageError(
    `--change-to: ${why}, so a rolling restart can lose writes.${isWay ? ` Change to ${quorumsArgument(between)} first, and ${then}.` : ''} For a negative control, add --unsafe-quorums.`,
  );
}
