import type { Attempt, Completion, Endpoint } from '#interfaces';
import type { Sabotage } from './sabotaged-run.ts';

type Connect = NonNullable<Sabotage['connect']>;
type Perform = (attempt: Attempt, send: (attempt: Attempt) => Promise<Completion>) => Promise<Completion>;

/** Clients that handle each attempt with `perform`. */
function clients(perform: Perform): Connect {
  return (connect, node) => around(connect(node), perform);
}

function around(endpoint: Endpoint, perform: Perform): Endpoint {
  return {
    node: endpoint.node,
    attempt: (attempt, timeoutMs) => perform(attempt, (changed) => endpoint.attempt(changed, timeoutMs)),
    [Symbol.asyncDispose]: () => endpoint[Symbol.asyncDispose](),
  };
}

const unsent: Completion = { kind: 'indefinite', error: 'connection-refused', sent: false };

/** An operation without an answer is reported as never sent. */
export function timeoutsFail(): Connect {
  return clients(async (attempt, send) => {
    const completion = await send(attempt);
    return completion.kind === 'indefinite' ? { ...completion, sent: false } : completion;
  });
}

/** Nothing is sent a second time. */
export function neverResend(): Connect {
  const sent = new Set<string>();
  return clients(async (attempt, send) => {
    const name = nameOf(attempt);
    if (sent.has(name)) return unsent;
    sent.add(name);
    return send(attempt);
  });
}

/** A resent operation gets a new number, so that the nodes execute it twice. */
export function renumberResends(): Connect {
  const sent = new Set<string>();
  return clients(async (attempt, send) => {
    const name = nameOf(attempt);
    const isRepeated = sent.has(name);
    sent.add(name);
    return send(isRepeated ? { ...attempt, sequence: attempt.sequence + 1_000_000 } : attempt);
  });
}

/** Two registers map to the same key on the nodes. */
export function mergeKeys(): Connect {
  return clients((attempt, send) => send(attempt.key === 'r1' ? { ...attempt, key: 'r0' } : attempt));
}

/** Reads return what the client last saw, without asking a node. */
export function cacheReads(): Connect {
  const seen = new Map<string, unknown>();
  return clients(async (attempt, send) => {
    const { f, key = '', client } = attempt;
    const name = `${client} ${key}`;
    if (f === 'read' && seen.has(name)) return { kind: 'ok', value: seen.get(name) };
    const completion = await send(attempt);
    if (f === 'read' && completion.kind === 'ok') seen.set(name, completion.value);
    return completion;
  });
}

/** Every second response for a register repeats the previous one. */
export function mixAnswers(): Connect {
  let last: unknown = null;
  let count = 0;
  return clients(async (attempt, send) => {
    const completion = await send(attempt);
    if (attempt.f !== 'read' || completion.kind !== 'ok') return completion;
    const before = last;
    last = completion.value;
    count += 1;
    return count % 2 === 0 ? { kind: 'ok', value: before } : completion;
  });
}

/** A rejected operation is reported as a success. */
export function ignoreRejections(): Connect {
  return clients(async (attempt, send) => {
    const completion = await send(attempt);
    return completion.kind === 'rejected' ? { kind: 'ok', value: null } : completion;
  });
}

/** Clients give up immediately and report a timeout. */
export const impatient: Connect = (connect, node) => {
  const endpoint = connect(node);
  return {
    node,
    attempt: (attempt, timeoutMs) => endpoint.attempt(attempt, timeoutMs / 1e5),
    [Symbol.asyncDispose]: () => endpoint[Symbol.asyncDispose](),
  };
};

/** Every client is connected to the first node. */
export const oneNode: Connect = (connect) => connect('n1');

function nameOf({ client, sequence }: Attempt): string {
  return `${client} ${sequence}`;
}
