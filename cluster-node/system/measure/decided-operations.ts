import type { TraceClaims } from '#checker';
import { asValue, decodeCommand, isRound, roundStep } from '#cluster-node';

/** The kind of the deciding round: 0 classic, 1 fast, 2 recovery of a fast round. protocol.md 4.2 */
export type DecidingStep = 0 | 1 | 2;

/** The client of operation number `count` in a time window. Each operation has its own client. */
export function clientOf(window: string, count: number): string {
  return `${window}/${count}`;
}

/**
 * Number of operations of `window` that were decided in rounds of this kind. The window of their invocation counts, because an
 * operation of an earlier window may be decided late.
 */
export function decidedOperations(traces: readonly TraceClaims[], step: DecidingStep, window: string): number {
  return clientsDecided(traces, step, window).size;
}

/** The clients of these operations, as `clientOf` names them. */
export function clientsDecided(
  traces: readonly TraceClaims[],
  step: DecidingStep,
  window: string,
): ReadonlySet<string> {
  return clientsOf(traces, window, (event) => isDecidedIn(event, step));
}

/**
 * Number of operations of `window` that were decided by recovery and executed. An operation that follows an unresolved collision may be
 * decided, but is not executed.
 */
export function recoveredOperations(traces: readonly TraceClaims[], window: string): number {
  const recovered = clientsOf(traces, window, (event) => isDecidedIn(event, 2));
  const executed = clientsOf(traces, window, ({ kind }) => kind === 'applied');
  return [...recovered].filter((client) => executed.has(client)).length;
}

type TraceEvent = TraceClaims['events'][number];

function isDecidedIn(event: TraceEvent, step: DecidingStep): boolean {
  return event.kind === 'decided' && isRound(event.round) && roundStep(event.round) === step;
}

/** The clients of `window` whose operations are the values of these events. */
function clientsOf(
  traces: readonly TraceClaims[],
  window: string,
  isMeant: (event: TraceEvent) => boolean,
): ReadonlySet<string> {
  const clients = new Set<string>();
  for (const event of traces.flatMap(({ events }) => events)) {
    if (!isMeant(event)) continue;
    const client = decodeCommand(asValue(event.value))?.client;
    if (client?.startsWith(clientOf(window, 0).slice(0, -1)) === true) clients.add(client);
  }
  return clients;
}
