import { isObject, itemsOf } from '#foundation';
import { earlier, identity, type NamedHistory, objectName, onNode, succeeded, valueText } from './words.ts';

/** Names the first identifier that was issued twice. */
export function idsAnomaly({ operations }: NamedHistory): string | null {
  const byId = Map.groupBy(succeeded(operations, 'generate'), ({ output }) => identity(output));
  const [first, second] = [...byId.values()].find(({ length }) => length > 1) ?? [];
  if (first === undefined || second === undefined) return null;
  return `Duplicate: the identifier ${valueText(first.output)} was issued${onNode(first)} and again${onNode(second)}.`;
}

/** Names the first wrong read of a bank. Totals do not show whether the cause is a read skew or a lost update. */
export function bankAnomaly({ key, operations, details }: NamedHistory): string | null {
  const error = details['first-error'];
  if (!isObject(error)) return null;
  const { type, index, total, balances } = error;
  const read = operations.find(({ invokeIndex }) => invokeIndex === index);
  if (read === undefined || !isObject(balances)) return null;
  const name = objectName(key, 'bank');
  if (type === 'wrong-total') {
    return `Wrong total${onNode(read)}: the accounts of ${name} held ${valueText(total)} instead of ${valueText(details['total'])}.`;
  }
  if (type === 'unexpected-key') return `Value from nowhere${onNode(read)}: ${name} had an account that nobody opened.`;
  const isMissing = type === 'nil-balance';
  const [account, balance] =
    Object.entries(balances).find(([, amount]) => (isMissing ? typeof amount !== 'number' : Number(amount) < 0)) ?? [];
  return `${isMissing ? 'Missing' : 'Negative'} balance${onNode(read)}: the account ${valueText(account)} of ${name} held ${valueText(balance)}.`;
}

/** Names the first answer that is older than an earlier one to the same client. */
export function sessionsAnomaly({ key, operations, details }: NamedHistory): string | null {
  const [regression] = itemsOf(details['regressions']);
  if (!isObject(regression)) return null;
  const [first, second] = [regression['earlier'], regression['later']].map((shown) =>
    operations.find(({ invokeIndex }) => isObject(shown) && invokeIndex === shown['invokeIndex']),
  );
  if (first === undefined || second === undefined) return null;
  const name = objectName(key, 'number');
  const known = `${first.f === 'read' ? 'read' : 'incremented it to'} ${valueText(first.output)}${onNode(first)}`;
  const although = `although the same client had ${known} ${earlier(first, second)}`;
  return second.f === 'read'
    ? `Stale read${onNode(second)}: ${name} was ${valueText(second.output)}, ${although}.`
    : `Increment of a stale value${onNode(second)}: ${name} became ${valueText(second.output)}, ${although}.`;
}

/** Names the first violation of a watch. Its checker has the sentence. */
export function watchAnomaly({ key, details }: NamedHistory): string | null {
  const [error] = itemsOf(details['errors']);
  if (!isObject(error) || typeof error['sentence'] !== 'string') return null;
  return key === null ? error['sentence'] : error['sentence'].replace(': ', `: in ${objectName(key, 'stream')}, `);
}
