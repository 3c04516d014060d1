import type { Operation } from '../history/operation.ts';
import {
  type Anomaly,
  earlier,
  endOf,
  firstNamed,
  type NamedHistory,
  named,
  objectName,
  onNode,
  precedes,
  succeeded,
} from './words.ts';

/** Names the anomaly of a lock, with or without fencing tokens. A release with an unknown outcome may have freed the lock. */
export function lockAnomaly(history: NamedHistory, { hasTokens }: Readonly<{ hasTokens: boolean }>): Anomaly | null {
  const { key, operations } = history;
  const name = objectName(key, 'lock');
  const acquires = succeeded(operations, 'acquire');
  const writes = succeeded(operations, 'write');
  const releases = operations.filter(({ f, type }) => f === 'release' && type !== 'fail');

  const twoHolders = (acquire: Operation): Anomaly | null => {
    const granted = acquires.filter((other) => endOf(other) < endOf(acquire));
    const freed = releases.filter(({ invokeIndex }) => invokeIndex < endOf(acquire));
    if (granted.length <= freed.length) return null;
    const lastRelease = new Map(freed.map(({ process, invokeIndex }) => [process, invokeIndex]));
    const holder = granted.findLast(
      ({ process, invokeIndex }) => process !== acquire.process && (lastRelease.get(process) ?? -1) < invokeIndex,
    );
    if (holder === undefined) return null;
    // A client that waits for the lock has asked before the holder got it.
    const answered = { ...acquire, invokeNs: acquire.completeNs ?? acquire.invokeNs };
    const when = earlier(holder, precedes(holder, acquire) ? acquire : answered);
    return named(
      'Two lock holders',
      `: a client${onNode(acquire)} acquired ${name}, although another${onNode(holder)} had acquired it ${when} and had not released it.`,
    );
  };
  const wrongToken = (acquire: Operation): Anomaly | null => {
    if (!hasTokens || typeof acquire.output !== 'number') return null;
    const token = acquire.output;
    if (acquires.some((other) => other !== acquire && other.output === token)) {
      return named('Duplicate token', `: ${name} was granted more than once with the token ${token}.`);
    }
    const higher = acquires.find((other) => precedes(other, acquire) && Number(other.output) > token);
    if (higher === undefined) return null;
    return named(
      'Stale token',
      `${onNode(acquire)}: ${name} was granted with the token ${token}, although ${Number(higher.output)} had been granted ${earlier(higher, acquire)}.`,
    );
  };
  const unfenced = (write: Operation): Anomaly | null => {
    const newer = writes.find((other) => precedes(other, write) && Number(other.input) > Number(write.input));
    if (newer === undefined) return null;
    return named(
      'Write with a stale token',
      `${onNode(write)}: ${name} accepted the token ${Number(write.input)}, although it had accepted ${Number(newer.input)} ${earlier(newer, write)}.`,
    );
  };
  return firstNamed(history, [...acquires, ...writes], (operation) =>
    operation.f === 'write' ? unfenced(operation) : (twoHolders(operation) ?? wrongToken(operation)),
  );
}
