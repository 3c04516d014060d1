import { statSync } from 'node:fs';
import { JsonReader, parseJsonText } from '#foundation';
import { readLines } from '../history/formats/read-lines.ts';
import { HistoryError } from '../history/history-error.ts';
import type { JournalClaim, JournalClaims, RoundKind, TraceClaim, TraceClaims } from './claim-events.ts';

/** The claims of the nodes of any Paxos implementation, read from an event file. */
export type ReadClaims = Readonly<{
  /** The nodes named in the file. */
  nodes: readonly string[];
  journals: readonly JournalClaims[];
  traces: readonly TraceClaims[];
}>;

type NodeClaims = Readonly<{ records: JournalClaim[]; events: TraceClaim[] }>;

const roundKinds: readonly RoundKind[] = ['classic', 'fast'];

/**
 * Reads a file with one event per line, as described in docs/claims.md: promises, votes and choices. The events of each
 * node are in order.
 * @throws HistoryError with the line number, if a line is not an event
 */
export async function readClaims(path: string): Promise<ReadClaims> {
  const byNode = new Map<string, NodeClaims>();
  const entry = statSync(path, { throwIfNoEntry: false });
  if (entry === undefined)
    throw new HistoryError('HISTORY_UNREADABLE', `${path} does not exist. Name a file of claims.`);
  if (entry.isDirectory()) {
    throw new HistoryError(
      'HISTORY_UNREADABLE',
      `${path} is a directory, and --claims takes a file. To check a run with its votes, leave out --claims and --quorums.`,
    );
  }
  await readLines(path, ({ text: line, number }) => {
    if (line.trim() === '') return;
    const event = eventIn(line, `${path}, line ${number}`);
    const node = event.field('node').text();
    const claims = byNode.get(node) ?? { records: [], events: [] };
    byNode.set(node, claims);
    addEvent(event, number, claims);
  });
  if (byNode.size === 0) throw new HistoryError('HISTORY_MALFORMED', `${path} has no events.`);
  return {
    nodes: [...byNode.keys()],
    journals: [...byNode].map(([node, { records }]) => ({ node, state: 'complete', records })),
    traces: [...byNode].map(([node, { events }]) => ({ node, state: 'complete', events })),
  };
}

class ClaimError extends HistoryError {
  constructor(message: string) {
    super('HISTORY_MALFORMED', `${message}.`);
  }
}

function eventIn(line: string, place: string): JsonReader {
  let value: unknown;
  try {
    value = parseJsonText(line);
  } catch {
    throw new ClaimError(`${place} is not JSON`);
  }
  return new JsonReader(value, place, ClaimError);
}

function addEvent(event: JsonReader, record: number, { records, events }: NodeClaims): void {
  switch (event.field('event').oneOf(['promise', 'vote', 'choice'])) {
    case 'promise': {
      const fields = event.fields(['event', 'node', 'round', 'instance']);
      const round = fields('round').wholeNumberFrom(1, Number.MAX_SAFE_INTEGER);
      const instance = fields('instance').optional((field) => field.wholeNumberFrom(0, Number.MAX_SAFE_INTEGER));
      records.push(
        instance === undefined
          ? { record, kind: 'promise', round }
          : { record, kind: 'promise-instance', instance, round },
      );
      return;
    }
    case 'vote':
      event.fields(['event', 'node', 'instance', 'round', 'kind', 'value']);
      records.push({ record, kind: 'vote', ...ballotOf(event) });
      return;
    case 'choice': {
      const fields = event.fields(['event', 'node', 'instance', 'round', 'kind', 'value', 'voters']);
      events.push({ kind: 'decided', ...ballotOf(event), voters: fields('voters').list((voter) => voter.text()) });
    }
  }
}

type Ballot = Readonly<{ instance: number; round: number; roundKind: RoundKind; value: string }>;

function ballotOf(event: JsonReader): Ballot {
  const value = event.field('value');
  return {
    instance: event.field('instance').wholeNumberFrom(0, Number.MAX_SAFE_INTEGER),
    round: event.field('round').wholeNumberFrom(1, Number.MAX_SAFE_INTEGER),
    roundKind: event.field('kind').optional((field) => field.oneOf(roundKinds)) ?? 'classic',
    value: typeof value.value === 'string' ? value.value : JSON.stringify(value.value ?? value.refuse('a value')),
  };
}
