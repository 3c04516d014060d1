import { type HistoryVerdict, type Op, type Operation, pairOps } from '#checker';
import { changesMembers } from '#nemesis';
import type { Workload } from '#workloads';
import { keysWritten, onlyObject, valuesRead } from '#workloads';
import { type FaultWindow, faultWindows, partsOfWindow } from './fault-windows.ts';
import type { RunWorkload } from './workloads.ts';

/** `faultsNs`: the start of each fault. `mayLag`: the replicas need time to agree, so only final reads count. */
type Conditions = Readonly<{ faultsNs: readonly number[]; mayLag: boolean; changes: readonly Change[] }>;

/** The time in which these nodes became new members, without their data. */
type Change = Readonly<{ nodes: readonly string[]; fromNs: number; untilNs: number }>;

/**
 * Finds what the models of some workloads accept, although no system may do it: it forgets state from before a fault.
 * Null: there is nothing.
 */
export function lostState(
  ops: readonly Op[],
  { parts, partOf }: Pick<RunWorkload, 'parts' | 'partOf'>,
  { mayLag }: Pick<Conditions, 'mayLag'>,
): HistoryVerdict | null {
  const checked = parts.filter(({ kept }) => kept?.isBlank !== undefined);
  if (checked.length === 0) return null;
  const operations = pairOps(ops);
  const faultsNs = faultWindows(ops).flatMap(({ fault, injectedNs }) => (fault === null ? [] : [injectedNs]));
  const changes = faultWindows(ops).flatMap(changesIn);
  for (const part of checked) {
    const own = operations.filter(({ process }) => partOf(process) === part);
    const found = forgottenObject(own, part, { faultsNs, mayLag, changes });
    if (found === null) continue;
    const anomaly = `${found.code} on ${found.node}: ${found.how}`;
    return { kind: 'invalid', code: found.code, model: part.name, evidence: [anomaly], anomaly };
  }
  return null;
}

function changesIn({ fault, injectedNs: fromNs, healedNs }: FaultWindow): readonly Change[] {
  const untilNs = healedNs ?? Number.POSITIVE_INFINITY;
  if (fault?.kind === 'quorums' && fault.procedure?.member !== undefined)
    return [{ nodes: [fault.procedure.member], fromNs, untilNs }];
  if (fault?.kind === 'quorums' && fault.procedure?.stated !== undefined)
    return [{ nodes: fault.procedure.stated.moved, fromNs, untilNs }];
  return partsOfWindow({ fault }).flatMap((part) =>
    changesMembers(part) && 'nodes' in part ? { nodes: part.nodes, fromNs, untilNs } : [],
  );
}

type Read = Readonly<{ key: string; value: unknown; operation: Operation }>;

function forgottenObject(
  operations: readonly Operation[],
  part: Workload,
  { faultsNs, mayLag, changes }: Conditions,
): Readonly<{ code: string; node: string | null; how: string }> | null {
  const { isBlank, lacks } = part.kept ?? {};
  if (isBlank === undefined || faultsNs.length === 0) return null;
  const writes = Map.groupBy(
    operations.flatMap((operation) =>
      operation.type === 'fail'
        ? []
        : keysWritten(part, { ...operation, value: operation.input }).map((key) => ({ key, operation })),
    ),
    ({ key }) => key,
  );
  /** What a read lacks of the writes that were acknowledged by `timeNs`. */
  const missing = ({ key, value }: Read, timeNs: number): string | null => {
    const all = (writes.get(key) ?? []).map(({ operation }) => operation);
    const isCertain = (write: Operation): boolean => write.type === 'ok' && endNs(write) <= timeNs;
    const certain = all.filter(isCertain);
    if (lacks !== undefined) return lacks(value, { certain, possible: all.filter((write) => !isCertain(write)) });
    return certain.length > 0 && isBlank(value) ? 'a write' : null;
  };
  const reads = operations.flatMap((operation): readonly Read[] =>
    operation.type === 'ok'
      ? valuesRead(part, { ...operation, value: operation.output }).map(([key, value]) => ({ key, value, operation }))
      : [],
  );
  for (const read of reads) {
    const lost = read.operation.final ? missing(read, faultsNs.at(-1) ?? 0) : null;
    if (lost === null) continue;
    const how = `the final read of ${nameOf(read, part)} lacked ${lost}, which had been acknowledged before a fault.`;
    return { code: 'Lost write', node: nodeOf(read.operation), how };
  }
  // A replica may be behind the others, but not behind itself.
  const shownNs = new Map<string, number>();
  for (const read of mayLag ? [] : reads) {
    const { key, value, operation } = read;
    const node = nodeOf(operation);
    // A new member is another replica.
    const begun = changes.filter(({ nodes, fromNs }) => nodes.includes(node ?? '') && fromNs <= endNs(operation));
    if (begun.some(({ untilNs }) => operation.invokeNs <= untilNs)) continue;
    const place = `${node} ${begun.length} ${key}`;
    if (!isBlank(value)) {
      if (!shownNs.has(place)) shownNs.set(place, endNs(operation));
      continue;
    }
    const faultNs = faultsNs.findLast((each) => each <= operation.invokeNs) ?? -1;
    const lost = (shownNs.get(place) ?? Number.POSITIVE_INFINITY) <= faultNs ? missing(read, faultNs) : null;
    if (lost === null) continue;
    const how = `${nameOf(read, part)} looked as if it had never been written, although ${node} had returned its contents before a fault.`;
    return { code: 'Stale read', node, how };
  }
  return null;
}

function nodeOf({ answeredBy, node }: Operation): string | null {
  return answeredBy ?? node;
}

function endNs({ completeNs }: Operation): number {
  return completeNs ?? Number.POSITIVE_INFINITY;
}

function nameOf({ key }: Read, { checker, name }: Workload): string {
  return key === onlyObject ? `the ${checker ?? name}` : key;
}
