import { type FaultWindow, partsOfWindow, type RunFacts } from '#harness/judge';
import { faultTraits } from '#nemesis';
import { marksName } from '#workloads';
import { faultPhrase } from './fault-phrase.ts';

const namedMax = 2;

/** The rest of the text about lost marks, as in ` after a kill of db. The run waited 104 s`. Empty for other violations. */
export function afterLostMarks({ verdicts }: Pick<RunFacts, 'verdicts'>, windows: readonly FaultWindow[]): string {
  const { checker, verdict } = verdicts.find((one) => one.verdict.kind === 'invalid') ?? {};
  if (checker !== marksName || verdict?.spanMs === undefined) return '';
  return `${faultsText(verdict.spanMs, windows)}. The run waited ${Math.floor((verdict.waitedMs ?? 0) / 1000)} s`;
}

/** The faults between the last lost mark and the next one that was kept. */
function faultsText([fromMs, toMs]: readonly [number, number], windows: readonly FaultWindow[]): string {
  const faults = windows
    .filter(({ injectedNs, healedNs }) => injectedNs / 1e6 <= toMs && (healedNs ?? Infinity) / 1e6 >= fromMs)
    .flatMap(partsOfWindow)
    // The variants of a kill only concern the network.
    .map((fault) => (fault.kind === 'kill' ? { kind: fault.kind, nodes: fault.nodes } : fault));
  const endings = faults.filter(({ kind }) => faultTraits(kind).endsNodes === true);
  const phrases = new Set(
    (endings.length > 0 ? endings : faults).map((fault) => faultPhrase(fault, (nodes) => nodes.join(', '), true)),
  );
  if (phrases.size === 0) return '';
  return ` after ${phrases.size > namedMax ? `${faults.length} faults` : [...phrases].join(' and ')}`;
}
