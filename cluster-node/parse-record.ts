import type { JournalRecord, Snapshot } from './protocol/records.ts';
import { isRound } from './protocol/round.ts';

/** Parses a journal record; null: `value` is not one. */
export function parseRecord(value: unknown): JournalRecord | null {
  if (typeof value !== 'object' || value === null) return null;
  const { kind, node, incarnation, promised, votes, round, instance, value: chosen } = value as Record<string, unknown>;
  switch (kind) {
    case 'start':
      return typeof node === 'string' &&
        isPositive(incarnation) &&
        isRound(promised) &&
        (votes === 0 || isPositive(votes))
        ? { kind, node, incarnation, promised, votes }
        : null;
    case 'began':
    case 'promise':
      return isRound(round) ? { kind, round } : null;
    case 'promise-instance':
      return isPositive(instance) && isRound(round) ? { kind, instance, round } : null;
    case 'vote':
      return isPositive(instance) && isRound(round) && typeof chosen === 'string'
        ? { kind, instance, round, value: chosen }
        : null;
    case 'chosen':
      return isPositive(instance) && typeof chosen === 'string' ? { kind, instance, value: chosen } : null;
    case 'snapshot':
      return parseSnapshot(value as Record<string, unknown>);
    default:
      return null;
  }
}

function parseSnapshot({ instance, state, quorumCommands, votes }: Record<string, unknown>): Snapshot | null {
  if (!(instance === 0 || isPositive(instance)) || !(votes === 0 || isPositive(votes))) return null;
  return typeof state === 'string' && Array.isArray(quorumCommands) && quorumCommands.every(isLogEntry)
    ? { kind: 'snapshot', instance, state, quorumCommands, votes }
    : null;
}

function isLogEntry(value: unknown): value is [instance: number, value: string] {
  return Array.isArray(value) && isPositive(value[0]) && typeof value[1] === 'string';
}

/** True for a whole number from 1. */
function isPositive(value: unknown): value is number {
  return typeof value === 'number' && Number.isSafeInteger(value) && value >= 1;
}
