import type { OperationSummary } from '#checker';
import { counted } from '#foundation';
import type { FaultKind } from '#interfaces';
import { faultKindText } from './fault-kind-text.ts';
import type { RunFacts } from './run-facts.ts';

/** Describes the run's evidence, which supports `valid` and gives context for any other verdict. */
export function evidenceOf(facts: RunFacts, summary: OperationSummary): readonly string[] {
  const { ops, final, digests, system, verdicts, selfTests, faultKinds, clocks, lists, dense, windows } = facts;
  // A dense schedule goes on beyond the time limit.
  const wasReached = (kind: FaultKind): boolean =>
    dense === undefined || windows.some((window) => window.kind === kind);
  const sentences = [
    `${ops.ok} of ${ops.invoked} operations succeeded (${ops.fail} definitely failed, ${ops.info} unknown).`,
    ...faultKinds.filter(wasReached).map((kind) => faultSentence(kind, facts)),
    ...(dense === undefined || windows.length < 2
      ? []
      : [
          `${dense.writes} ${facts.checksNoData === true ? 'operations succeeded' : 'writes were acknowledged'} between the first fault and the last.`,
        ]),
  ];
  if (faultKinds.includes('link')) sentences.push(`Link faults hit ${facts.linkUnit ?? 'messages'} between the nodes.`);
  if (clocks !== null && clocks.leaseReads !== null) {
    sentences.push(`${clocks.leaseReads} lease reads were served in windows with confirmed clock skew.`);
  }
  sentences.push(...system.evidence);
  if (lists !== null) {
    const { appends, shown, joined } = lists;
    sentences.push(
      `${shown} of ${appends} acknowledged appends were read by another transaction, and ${joined} transactions touched several lists.`,
    );
  }
  for (const { checker, verdict } of verdicts) {
    if (verdict.kind === 'valid') sentences.push(...verdict.evidence.map((sentence) => `${checker}: ${sentence}`));
  }
  for (const { violation, outcome } of selfTests) {
    if (outcome === 'convicted') sentences.push(`A ${violation} planted in a copy of this history was detected.`);
  }
  for (const { workload, windows, carried } of facts.keptState ?? []) {
    const of = `${carried.filter(({ keys }) => keys > 0).length} of the ${windows} faults that took effect`;
    sentences.push(`After ${of}, the workload ${workload} read state that it had kept from before the fault.`);
  }
  sentences.push(...(facts.relianceNotes ?? []));
  if (final !== null && final.wanted > 0)
    sentences.push(`${final.ok} of ${final.wanted} final reads (every key through every node) succeeded.`);
  const [first] = digests ?? [];
  if (first !== undefined && new Set(digests?.map(({ digest }) => digest)).size === 1) {
    sentences.push(`${digests?.length} nodes have the same state digest after instance ${first.applied}.`);
  }
  if (summary.latency !== null) {
    const { p50Ms, p99Ms, maxMs } = summary.latency;
    sentences.push(`Latency: p50 ${p50Ms.toFixed(1)} ms, p99 ${p99Ms.toFixed(1)} ms, max ${maxMs.toFixed(0)} ms.`);
  }
  return sentences;
}

function faultSentence(kind: FaultKind, { windows }: RunFacts): string {
  const ofKind = windows.filter((window) => window.kind === kind);
  const effective = ofKind.filter(({ outcome }) => outcome === 'effective');
  const during = effective.reduce((sum, { counts }) => sum + counts.ok, 0);
  return `${faultKindText(kind, windows)}: ${effective.length} of ${ofKind.length} faults took effect, and ${counted(during, 'operation')} succeeded during them.`;
}
