import { majority, nodeNames, type QuorumSystem, writesSurvive } from '#quorums';
import type { Protocol } from '#quorums/report';
import type { FoundPhases } from '../measure/needed-phases.ts';

/** The protocol that the gains and losses are computed for, and the sentences that say why. */
export type StatedPhases = Protocol & Readonly<{ isMeasured: boolean; sentences: readonly string[] }>;

/** What a certificate says about the quorums that an operation needs. `found` null: nothing was measured. Pure. */
export function statedPhases(found: FoundPhases | null, hasLeader: boolean, candidate: QuorumSystem): StatedPhases {
  const needs = found?.needs ?? (hasLeader ? 'phase2' : 'both');
  const isMeasured = found !== null && found.needs !== null;
  const assumed = hasLeader
    ? 'The gains and losses assume only phase 2, as is usual with a leader.'
    : 'The gains and losses assume both phases each time, as is usual without a leader.';
  const sentences = [
    found?.sentence ?? 'It was not measured which quorums an operation needs.',
    ...(isMeasured ? [] : [assumed]),
    ...(needs === 'phase2' ? [] : lossToMajorities(candidate)),
  ];
  return { hasLeader, needs, isMeasured, sentences };
}

/** Today's setting may be only a step on the way from majorities, and then the comparison with it hides the loss. */
function lossToMajorities(candidate: QuorumSystem): readonly string[] {
  const [own, usual] = [
    candidate,
    { kind: 'cardinality', ...majority(nodeNames(candidate).length), fast: null } as const,
  ].map((system) => writesSurvive(system).leaderCrashed?.survived);
  if (typeof own !== 'number' || typeof usual !== 'number' || own >= usual) return [];
  return [
    `So writes are less available with these quorums than with majorities: they survive ${own === 1 ? '1 crash' : `${own} crashes`} instead of ${usual}.`,
  ];
}
