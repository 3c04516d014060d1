import { type Message, type Round, roundNumber, roundOwner, roundStep } from '#cluster-node';
import { recoveredBy } from '../cluster/oracles/recovered-by.ts';
import { type ExploreScope, isNarrow } from './explore-scope.ts';
import { permutations } from './permutations.ts';

/** A sent message, with its id and sender. */
export type PendingMessage = Readonly<{ from: number; id: number; message: Message }>;

/**
 * Groups `pending`, all messages sent to `node`, into those that are delivered together.
 *
 * A correct node that has counted some reports or votes, but not a quorum, behaves like one that has counted none,
 * because each message may arrive again. So reports and votes are delivered only once they complete a quorum
 * (`isPremature`), one from each sender. In narrow scopes ANY is delivered only right before something that
 * depends on the open round: a proposal, a command, or the votes from which an acceptor recovers a collision. An acceptor
 * that has not opened the round can still do everything else and receive ANY later.
 */
export function groupedDeliveries(
  scope: ExploreScope,
  node: number,
  pending: readonly PendingMessage[],
): readonly (readonly PendingMessage[])[] {
  if (!scope.reduces) return pending.map((entry) => [entry]);
  const openers = isNarrow(scope) ? pending.filter(opensRound) : [];
  const others = pending.filter((entry) => !openers.includes(entry));
  const alone = others.filter(({ message }) => quorumKeys(scope, node, message).length === 0);
  const groups = [...alone.map((entry) => [entry]), ...combinations(scope, node, others)];
  const needingOpenRound = groups.filter((group) =>
    group.every(({ message }) => message.kind === 'propose' || informsAcceptor(scope, message)),
  );
  return [...groups, ...openers.flatMap((opener) => needingOpenRound.map((group) => [opener, ...group]))];
}

/** Messages delivered right before a client command: an ANY that opens the round for the command. */
export function deliveredBeforeCommand(
  scope: ExploreScope,
  pending: readonly PendingMessage[],
): readonly (readonly PendingMessage[])[] {
  return isNarrow(scope) ? pending.filter(opensRound).map((opener) => [opener]) : [];
}

/** Votes delivered right before `node` starts to recover `instance`. The recovery picks from these votes. */
export function deliveredBeforeRecovery(
  scope: ExploreScope,
  node: number,
  instance: number,
  pending: readonly PendingMessage[],
): readonly (readonly PendingMessage[])[] {
  if (!scope.reduces) return [];
  const votes = pending.filter(({ message }) => message.kind === 'phase2b' && message.instance === instance);
  return onePerSender(votes.filter(({ message }) => informsRecovery(scope, node, message)));
}

/**
 * True if `arrivals` do not complete a quorum, or are more than needed for one. `isSilent` says for each batch whether
 * other nodes notice nothing of it.
 */
export function isPremature(
  scope: ExploreScope,
  node: number,
  arrivals: readonly Readonly<{ message: Message }>[],
  isSilent: readonly boolean[],
): boolean {
  const [first] = arrivals;
  if (!scope.reduces || first === undefined) return false;
  if (arrivals.length === 1 && quorumKeys(scope, node, first.message).length === 0) return false;
  return isSilent.slice(0, arrivals.length).some((silent, index) => silent !== index < arrivals.length - 1);
}

function opensRound({ message }: PendingMessage): boolean {
  return message.kind === 'any';
}

/**
 * For each key, every combination with at most one message from each sender. The order matters if votes for several
 * values are counted.
 */
function combinations(
  scope: ExploreScope,
  node: number,
  pending: readonly PendingMessage[],
): readonly (readonly PendingMessage[])[] {
  const byKey = new Map<string, PendingMessage[]>();
  for (const entry of pending)
    for (const key of quorumKeys(scope, node, entry.message)) byKey.set(key, [...(byKey.get(key) ?? []), entry]);
  return [...byKey].flatMap(([key, all]) => {
    const some = onePerSender(all);
    return key.startsWith(recovery) ? some.flatMap(permutations) : some;
  });
}

function onePerSender(pending: readonly PendingMessage[]): readonly (readonly PendingMessage[])[] {
  let some: readonly (readonly PendingMessage[])[] = [[]];
  for (const from of new Set(pending.map((entry) => entry.from))) {
    const here = pending.filter((entry) => entry.from === from);
    some = [...some, ...some.flatMap((before) => here.map((entry) => [...before, entry]))];
  }
  return some.filter(({ length }) => length > 0);
}

const recovery = 'recovery';

/**
 * Messages with the same key can together complete a quorum at `node`, or the set of votes that it needs to recover a collision.
 * Messages without a key take effect individually.
 */
function quorumKeys(scope: ExploreScope, node: number, message: Message): readonly string[] {
  if (message.kind === 'phase1b') return [`reports ${message.round} ${message.from}`];
  if (message.kind === 'phase1b-instance') return [recoveryKey(message.round, message.instance)];
  if (message.kind !== 'phase2b') return [];
  const { round, instance, value } = message;
  const votes = `votes ${round} ${instance} ${value}`;
  return [
    votes,
    ...(informsRecovery(scope, node, message) ? [recoveryKey(round, instance)] : []),
    ...(informsAcceptor(scope, message) ? [`${recovery} by acceptors ${round} ${instance}`] : []),
  ];
}

/** Whether `message` is a vote from which acceptors recover a collision without the coordinator. */
function informsAcceptor({ rules }: ExploreScope, message: Message): boolean {
  return message.kind === 'phase2b' && roundStep(message.round) === 1 && recoveredBy(rules) === 'acceptors';
}

/** Whether `message` is a vote that can affect what the coordinator `node` picks when it recovers a collision. */
function informsRecovery({ rules }: ExploreScope, node: number, message: Message): boolean {
  return message.kind === 'phase2b' && roundOwner(message.round) === node && rules.isShared(message.round);
}

/** The same key for a fast round and the round that recovers it. */
function recoveryKey(round: Round, instance: number): string {
  return `${recovery} ${roundNumber(round)} ${instance}`;
}
