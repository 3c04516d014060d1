import type { Message } from '#cluster-node';
import type { BrokenInstance } from '#interfaces';
import { eventsAround } from './around.ts';
import { isMessage, type RecordedEvent } from './recorded-event.ts';

/** Whether the votes of these nodes really choose the value that a node considers chosen. */
export type ChoosesValue = (decision: Extract<TraceOf, { kind: 'decided' }>) => boolean;

type TraceOf = Extract<RecordedEvent, { kind: 'trace' }>['trace'];

/**
 * The events of an instance from its first command to the violation, which comes last. Messages and records about many instances are reduced
 * to this one. Earlier events stay if they still had an effect: faults that were not over, and nodes that were down.
 */
export function instanceEvents(
  events: readonly RecordedEvent[],
  { instance, sentence }: Pick<BrokenInstance, 'instance' | 'sentence'>,
  choosesValue: ChoosesValue,
): readonly RecordedEvent[] {
  const about = eventsAround(events, { kind: 'instance', instance }, false).flatMap(
    (event) => reducedTo(instance, event) ?? [],
  );
  const to = violationIn(about, instance, choosesValue);
  const last = about[to];
  const first = about.findIndex((event) => isOnlyAbout(event));
  // the first vote may be wrong before it is on disk
  const from = first === -1 && last !== undefined && objectionIn(last) !== null ? 0 : first;
  if (last === undefined || from === -1) return [];
  const shown = [...stillInForce(about.slice(0, from)), ...about.slice(from, to + 1)].filter(
    (event) => objectionIn(event) === null,
  );
  const { atMs, eventNumber } = last;
  return [...shown, { atMs, eventNumber, kind: 'violation', judge: '', message: sentence }];
}

/** Reduces a message to its part about `instance`. Null: nothing remains. */
function reducedTo(instance: number, event: RecordedEvent): RecordedEvent | null {
  if (!isMessage(event)) return event;
  const message = reducedMessage(instance, event.message);
  return message === null ? null : { ...event, message };
}

function reducedMessage(instance: number, message: Message): Message | null {
  if (message.kind === 'chosen')
    return { ...message, entries: message.entries.filter(([about]) => about === instance) };
  if (message.kind !== 'phase1b') return message;
  const votes = message.votes.filter(([about]) => about === instance);
  const chosen = message.chosen.filter(([about]) => about === instance);
  // only one part of a multi-part report has the vote
  return message.parts > 1 && votes.length + chosen.length === 0 ? null : { ...message, votes, chosen };
}

/** Whether an event is specific to the instance, unlike rounds, crashes and faults, which concern all instances. */
function isOnlyAbout(event: RecordedEvent): boolean {
  if (event.kind === 'asked') return true;
  if (event.kind === 'durable') return event.records.some((record) => record.kind !== 'promise');
  if (event.kind === 'trace') return 'instance' in event.trace;
  if (!isMessage(event)) return false;
  const { message } = event;
  if (message.kind === 'phase1b') return message.votes.length + message.chosen.length > 0;
  return message.kind === 'propose' || message.kind === 'forward' || 'instance' in message;
}

/**
 * The index of the event that broke a rule: a violation reported for this instance, the first wrong vote or decision, or
 * else the last of them.
 */
function violationIn(events: readonly RecordedEvent[], instance: number, choosesValue: ChoosesValue): number {
  const named = new RegExp(String.raw`\binstance ${instance}\b`, 'i');
  const votes = new Map<number, Readonly<{ round: number; value: string }>>();
  let decided: string | null = null;
  let last = events.length - 1;
  for (const [place, event] of events.entries()) {
    const objection = objectionIn(event);
    if (objection !== null && named.test(objection)) return place;
    if (event.kind === 'durable') {
      for (const record of event.records) {
        if (record.kind !== 'vote') continue;
        const { round, value } = record;
        const before = votes.get(event.node);
        if (before !== undefined && (round < before.round || (round === before.round && value !== before.value)))
          return place;
        votes.set(event.node, { round, value });
        last = place;
      }
    } else if (event.kind === 'trace' && event.trace.kind === 'decided') {
      const { value } = event.trace;
      if ((decided !== null && decided !== value) || !choosesValue(event.trace)) return place;
      decided = value;
      last = place;
    }
  }
  return last;
}

/** The message of a violation, halt or alarm, in any instance. Null for other events. */
function objectionIn(event: RecordedEvent): string | null {
  if (event.kind === 'violation') return event.message;
  if (event.kind === 'halted') return event.reason;
  return event.kind === 'trace' && event.trace.kind === 'alarm' ? event.trace.message : null;
}

/** The faults that had begun and not ended, and the nodes that were down. */
function stillInForce(events: readonly RecordedEvent[]): readonly RecordedEvent[] {
  const inForce = new Map<string, RecordedEvent>();
  for (const event of events) {
    if (event.kind === 'crashed') inForce.set(`down ${event.node}`, event);
    else if (event.kind === 'started') inForce.delete(`down ${event.node}`);
    else if (event.kind === 'fault') {
      const { words, nodes, ends } = event;
      if (ends === true) inForce.clear();
      else if (ends !== undefined) inForce.delete(`${ends} ${nodes.join()}`);
      else inForce.set(`${words} ${nodes.join()}`, event);
    }
  }
  return [...inForce.values()];
}
