import { type CommandOutcome, decodeCommand, type KeyValueOperation, type ReadMode, type Value } from '#cluster-node';
import type { AgreementOracle } from './agreement-oracle.ts';
import { valueText } from './value-text.ts';
import { OracleViolation } from './violation.ts';

/**
 * A client may receive the outcome of its command only after a quorum of synced votes for it. Reads outside of the log
 * are left to the checker of client histories. A cas that was refused has to name another value than the expected one.
 *
 * @throws OracleViolation if `node` answers too early, or wrongly
 */
export function judgeAnswer(
  { node, value, outcome }: Readonly<{ node: string; value: Value; outcome: CommandOutcome }>,
  reads: ReadMode,
  agreement: AgreementOracle,
): void {
  const operation = decodeCommand(value)?.operation;
  if (outcome.kind === 'rejected' && operation?.f === 'cas' && outcome.value === operation.from) {
    throw new OracleViolation(
      'early-answer',
      `refuses ${valueText(value)}, although it says that it found the expected value`,
      node,
    );
  }
  if (outcome.kind === 'unavailable' || agreement.isChosen(value)) return;
  if (reads !== 'log' && isRead(operation)) return;
  throw new OracleViolation(
    'early-answer',
    `answers ${valueText(value)}, which no quorum of synced votes has chosen`,
    node,
  );
}

function isRead(operation: KeyValueOperation | undefined): boolean {
  return operation?.f === 'read' || (operation?.f === 'txn' && operation.micros.every(([f]) => f === 'r'));
}
