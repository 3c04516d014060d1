import { itemsOf } from '#foundation';
import type { Operation } from '../history/operation.ts';
import {
  type Anomaly,
  earlier,
  identity,
  type NamedHistory,
  named,
  objectName,
  onNode,
  precedes,
  succeeded,
  unwrittenValue,
  valueText,
} from './words.ts';

/** Names the anomaly of a set to which elements are only added. An element is lost only if no final read has it. */
export function setAnomaly({ key, operations, details, suspects }: NamedHistory): Anomaly | null {
  const name = objectName(key, 'set');
  const reads = succeeded(operations, 'read');
  const finals = reads.filter(({ final }) => final);
  const kept = new Set(finals.flatMap(({ output }) => itemsOf(output).map(identity)));
  const lost = finals.length === 0 ? [] : itemsOf(details['lost']).filter((element) => !kept.has(identity(element)));
  // Only some models forbid stale elements.
  const others = ['lost', 'unexpected', 'duplicated', 'stale'].map((sort) => itemsOf(details[sort]));
  const wrong = [lost, ...others].find(({ length }) => length > 0) ?? [];
  const shown = new Set(suspects);
  const shownAdds = operations.filter(({ f, invokeIndex }) => f === 'add' && shown.has(invokeIndex));
  const witnessed = new Set(shownAdds.map(({ input }) => identity(input)));
  const element = wrong.find((one) => witnessed.has(identity(one))) ?? wrong[0];
  if (element === undefined) return null;
  const text = valueText(element);
  const timesIn = ({ output }: Operation): number =>
    itemsOf(output).filter((each) => identity(each) === identity(element)).length;
  const adds = operations.filter(({ f, input }) => f === 'add' && identity(input) === identity(element));
  const having = reads.filter((read) => timesIn(read) > 0);
  const unwritten = having[0] && unwrittenValue(having[0], adds, { seen: `${name} contained ${text}`, verb: 'add' });
  if (unwritten) return unwritten;

  const proofs = [...succeeded(adds, 'add'), ...having];
  const missing = (lost.length > 0 ? finals : reads).find(
    (read) => timesIn(read) === 0 && proofs.some((each) => precedes(each, read)),
  );
  const proof = missing && proofs.find((each) => precedes(each, missing));
  if (missing === undefined || proof === undefined) {
    const repeating = having.find((read) => timesIn(read) > 1);
    return repeating ? named('Duplicate', `${onNode(repeating)}: ${name} contained ${text} more than once.`) : null;
  }
  const known =
    proof.f === 'add' ? `adding it had been acknowledged${onNode(proof)}` : `a read${onNode(proof)} had returned it`;
  const although = `although ${known} ${earlier(proof, missing)}`;
  if (lost.length === 0) return named('Stale read', `${onNode(missing)}: ${name} lacked ${text}, ${although}.`);
  const all = lost.length === 1 ? '' : ` (${lost.length} elements are lost)`;
  return named('Lost write', `: ${name} lacked ${text} in every final read, ${although}${all}.`);
}
