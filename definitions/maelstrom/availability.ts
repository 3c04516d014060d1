import type { Op, Operation } from '#checker';
import { faultWindows } from '#harness/judge';
import type { NamedVerdict } from '#interfaces';
import { faultType } from '#nemesis';

/** Whether the share `wanted` of the operations has succeeded. Those at a node that a fault had paused or killed do not count. */
export function availabilityVerdict(
  ops: readonly Op[],
  operations: readonly Operation[],
  wanted: number,
): NamedVerdict {
  const outages = faultWindows(ops).map(({ fault, injectedNs, healedNs }) => ({
    nodes: (fault === null || fault.kind === 'quorum' ? [] : fault.kind === 'overlap' ? fault.faults : [fault]).flatMap(
      (part) => faultType(part.kind).effect(part).down ?? [],
    ),
    fromNs: injectedNs,
    untilNs: healedNs ?? Number.POSITIVE_INFINITY,
  }));
  const wasDown = ({ node, invokeNs, completeNs }: Operation): boolean =>
    outages.some(
      ({ nodes, fromNs, untilNs }) =>
        nodes.includes(node ?? '') && invokeNs <= untilNs && (completeNs ?? fromNs) >= fromNs,
    );
  // Final reads are repeated until they succeed.
  const asked = operations.filter(({ final, error }) => !final && error !== 'interrupted');
  const counted = asked.filter((operation) => !wasDown(operation));
  const checker = 'availability';
  if (counted.length === 0) {
    const reasons = ['no operation went to a node that was running'];
    return { checker, verdict: { kind: 'unknown', code: 'saw-nothing', reasons } };
  }
  const count = counted.filter(({ type }) => type === 'ok').length;
  const where = counted.length < asked.length ? ' at running nodes' : '';
  const sentence = `${count} of ${counted.length} operations${where} succeeded, and --availability asks for ${wanted === 1 ? 'all' : `a share of ${wanted}`}.`;
  return { checker, verdict: { kind: count / counted.length >= wanted ? 'valid' : 'invalid', evidence: [sentence] } };
}
