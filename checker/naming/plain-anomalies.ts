import { isObject, itemsOf } from '#foundation';
import {
  type Anomaly,
  earlier,
  identity,
  type NamedHistory,
  named,
  objectName,
  onNode,
  succeeded,
  valueText,
} from './words.ts';

/** Names the first identifier that was issued twice. */
export function idsAnomaly({ operations }: NamedHistory): Anomaly | null {
  const byId = Map.groupBy(succeeded(operations, 'generate'), ({ output }) => identity(output));
  const [first, second] = [...byId.values()].find(({ length }) => length > 1) ?? [];
  if (first === undefined || second === undefined) return null;
  const twice = first.node === null ? ' twice' : `${onNode(first)} and again${onNode(second)}`;
  return named('Duplicate', `: the identifier ${valueText(first.output)} was issued${twice}.`);
}

/** Names the first wrong read of a bank. Totals do not show whether the cause is a read skew or a lost update. */
export function bankAnomaly({ key, operations, details }: NamedHistory): Anomaly | null {
  const error = details['first-error'];
  if (!isObject(error)) return null;
  const { type, index, total, balances } = error;
  const read = operations.find(({ invokeIndex }) => invokeIndex === index);
  if (read === undefined || !isObject(balances)) return null;
  const name = objectName(key, 'bank');
  if (type === 'wrong-total') {
    return named(
      'Wrong total',
      `${onNode(read)}: the accounts of ${name} held ${valueText(total)} instead of ${valueText(details['total'])}.`,
    );
  }
  if (type === 'unexpected-key')
    return named('Value from nowhere', `${onNode(read)}: ${name} had an account that nobody opened.`);
  const isMissing = type === 'nil-balance';
  const [account, balance] =
    Object.entries(balances).find(([, amount]) => (isMissing ? typeof amount !== 'number' : Number(amount) < 0)) ?? [];
  return named(
    isMissing ? 'Missing balance' : 'Negative balance',
    `${onNode(read)}: the account ${valueText(account)} of ${name} held ${valueText(balance)}.`,
  );
}

/** Names the first answer that is older than an earlier one to the same client. */
export function sessionsAnomaly({ key, operations, details }: NamedHistory): Anomaly | null {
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
    ? named('Stale read', `${onNode(second)}: ${name} was ${valueText(second.output)}, ${although}.`)
    : named(
        'Increment of a stale value',
        `${onNode(second)}: ${name} became ${valueText(second.output)}, ${although}.`,
      );
}

/** Names the first violation of a watch. Its checker has the sentence. */
export function watchAnomaly({ key, details }: NamedHistory): Anomaly | null {
  const [error] = itemsOf(details['errors']);
  if (!isObject(error) || typeof error['sentence'] !== 'string') return null;
  const place = key === null ? ': ' : `: in ${objectName(key, 'stream')}, `;
  return { name: String(error['type']), sentence: error['sentence'].replace(': ', place) };
}
