import type { TightKinds } from '#nemesis';
import { type QuorumSystem, systemText } from '#quorums';

/** Describes the tight events of a run, and those that its quorums make impossible. */
export function tightEvidence(
  tight: TightKinds & Readonly<{ classic: number; fast: number }>,
  setting: QuorumSystem,
): readonly string[] {
  const isTightMeant = tight.classic + tight.fast > 0 || tight.wanted.length > 0;
  return [
    ...(isTightMeant
      ? [
          `Tight events: ${tight.classic} classic, ${tight.fast} fast: decided by a minimal quorum, then recovered from a minimal set of reports.`,
        ]
      : []),
    ...tight.impossible
      .filter((kind) => tight[kind] === 0)
      .map(
        (kind) =>
          `With ${systemText(setting)} no decision of a ${kind} round can be hidden from the next leader, so none was tested at its bound.`,
      ),
  ];
}
