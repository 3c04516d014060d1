import type { SimEvent } from '../cluster/sim-event.ts';
import type { MessageLoss } from '../cluster/sim-network.ts';

/**
 * An event of a run that a diagram can show, with its time. `eventNumber`: the number of events that the run had counted by
 * then.
 */
export type RecordedEvent = Readonly<{ atMs: number; eventNumber: number }> & Extract<SimEvent, { kind: RecordedKind }>;

type RecordedKind = Exclude<
  SimEvent['kind'],
  'stepped' | 'timer' | 'failed-sync' | 'sent' | 'executed' | 'alarm' | 'restored'
>;

/** The type makes the compiler check that every kind is listed. */
const recorded: Readonly<Record<RecordedKind, true>> = {
  started: true,
  delivered: true,
  missed: true,
  asked: true,
  answered: true,
  durable: true,
  snapshot: true,
  trace: true,
  halted: true,
  damaged: true,
  crashed: true,
  fault: true,
  violation: true,
};

/** Whether a diagram can show the event. */
export function isRecorded(event: SimEvent): event is Extract<SimEvent, { kind: RecordedKind }> {
  return event.kind in recorded;
}

/** A message that reached its node, or did not. */
export type RecordedMessage = Extract<RecordedEvent, { kind: 'delivered' | 'missed' }>;

export function isMessage(event: RecordedEvent): event is RecordedMessage {
  return event.kind === 'delivered' || event.kind === 'missed';
}

/** The reason why a message was not received; null: it was received. */
export function lossOf(event: RecordedMessage): MessageLoss | 'down' | null {
  if (event.kind === 'missed') return event.why;
  return event.isTakenIn ? null : 'down';
}
