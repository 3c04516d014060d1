import type { Operation } from '#checker';
import { firstWhere } from '#foundation';
import { type ReadWrite, readConnection } from '#simulator';
import type { Capture, Packet } from './read-capture.ts';

/** What a program wrote at once, or a packet without data. It has arrived when all its packets have. */
export type Message = Omit<Packet, 'continues'> & {
  /** The operation that it asks for or answers; null: none, or it is between nodes. */
  operation: Operation | null;
  /** Its requests or answers. Absent: its connection is not surely one of Redis or PostgreSQL. */
  read?: ReadWrite;
};

/** Programs often write the head and the body of an answer with two calls. */
const gapNs = 100_000;
/** A client computes in no time, unless it is very busy. */
const reactionNs = 2_000_000;

/** In the order of their sending. */
export function messagesOf({ hosts, packets }: Capture, operations: readonly Operation[]): readonly Message[] {
  const clients = hosts.length - 1;
  const parts: Packet[][] = [];
  const latest = new Map<number | undefined, Packet[]>();
  for (const packet of packets) {
    const connection = packet.end === undefined ? undefined : packet.end >> 1;
    const open = latest.get(connection);
    const isOfClient = packet.from === clients || packet.to === clients;
    const before = open?.at(-1);
    const follows = packet.kind === 'DATA' && before?.kind === 'DATA' && before.end === packet.end;
    if (follows && (packet.continues === true || (isOfClient && packet.sentNs - before.sentNs < gapNs)))
      open?.push(packet);
    else latest.set(connection, parts[parts.push([packet]) - 1] as Packet[]);
  }
  const messages = parts.map(joined);
  readConnections(messages);
  findOperations(
    messages.filter(({ from, to, data }) => (from === clients) !== (to === clients) && data.length > 0),
    clients,
    { operations, hosts },
  );
  return messages;
}

function joined(packets: readonly Packet[]): Message {
  const first = packets[0] as Packet;
  const last = packets.at(-1) as Packet;
  const obstacle = packets.find((packet) => packet.obstacle !== null)?.obstacle ?? null;
  const data = packets.length === 1 ? first.data : Buffer.concat(packets.map((packet) => packet.data));
  return { ...last, sentNs: first.sentNs, writtenNs: first.writtenNs, data, obstacle, operation: null };
}

function readConnections(messages: readonly Message[]): void {
  // The end that has dialled has the even number.
  const writes = messages.flatMap((message) => {
    const { end, data } = message;
    return end === undefined || data.length === 0
      ? []
      : { message, data, connection: end >> 1, isOfClient: end % 2 === 0 };
  });
  for (const ofConnection of Map.groupBy(writes, ({ connection }) => connection).values())
    for (const [{ message }, read] of readConnection(ofConnection)) message.read = read;
}

/**
 * This needs no protocol, because virtual time is exact: an operation completes at the instant at which its answer arrives. Its request is what
 * the client sent on that connection since the operation began. An operation without an answer gets a request that left at its start.
 */
function findOperations(
  messages: readonly Message[],
  clients: number,
  { operations, hosts }: Readonly<{ operations: readonly Operation[] }> & Pick<Capture, 'hosts'>,
): void {
  const answers = messages
    .filter(({ to, isTaken }) => to === clients && isTaken)
    .toSorted((one, other) => (one.arrivedNs ?? 0) - (other.arrivedNs ?? 0));
  const connectionOf = ({ end, from, fromPort, toPort }: Message): number =>
    end === undefined ? -(from === clients ? fromPort : toPort) : end >> 1;
  const byConnection = Map.groupBy(messages, connectionOf);
  const unanswered: Operation[] = [];
  for (const operation of operations) {
    const { invokeNs, completeNs, type } = operation;
    const answer =
      answers[firstWhere(0, answers.length, (at) => (answers[at]?.arrivedNs ?? 0) > (completeNs ?? -1)) - 1];
    const lateNs = (completeNs ?? 0) - (answer?.arrivedNs ?? 0);
    // A timeout or a refusal may fall just after the answer to somebody else.
    if (answer === undefined || answer.sentNs < invokeNs || lateNs > (type === 'ok' ? reactionNs : 0)) {
      unanswered.push(operation);
      continue;
    }
    const all = byConnection.get(connectionOf(answer)) ?? [];
    const from = firstWhere(0, all.length, (at) => (all[at]?.sentNs ?? 0) >= invokeNs);
    for (const message of all.slice(from, all.indexOf(answer, from))) message.operation ??= operation;
    answer.operation = operation;
  }
  const requests = messages.filter(({ from }) => from === clients);
  for (const operation of unanswered) {
    const from = firstWhere(0, requests.length, (at) => (requests[at]?.sentNs ?? 0) >= operation.invokeNs);
    const to = firstWhere(from, requests.length, (at) => (requests[at]?.sentNs ?? 0) > operation.invokeNs);
    const fitting = requests
      .slice(from, to)
      .filter((one) => one.operation === null && hosts[one.to]?.name === operation.node);
    if (fitting.length === 1) (fitting[0] as Message).operation = operation;
  }
}
