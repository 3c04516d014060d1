/**
 * Quorums by size: any `phase1` nodes form a phase-1 quorum (L), any `classic` nodes a phase-2 quorum of a classic round (R), and
 * any `fast` nodes a phase-2 quorum of a fast round (F). `fast` is null if there are no fast rounds.
 */
export type CardinalitySetting = Readonly<{ nodes: number; phase1: number; classic: number; fast: number | null }>;

/** Invalid quorums, for example a size that is not a whole number from 1 to N. Valid quorums may still be unsafe: see `checkSetting`. */
export class QuorumSettingError extends Error {
  override readonly name = 'QuorumSettingError';
  readonly code = 'QUORUM_SETTING';
}

/** Refuses sizes that are not whole numbers from 1 to N. @throws QuorumSettingError */
export function assertMeaningful(setting: CardinalitySetting): void {
  const { nodes, phase1, classic, fast } = setting;
  if (!isCount(nodes)) throw new QuorumSettingError(`the number of nodes must be a whole number >= 1, not ${nodes}`);
  for (const [name, size] of [
    ['phase-1', phase1],
    ['classic', classic],
    ['fast', fast],
  ] as const) {
    if (size !== null && !(isCount(size) && size <= nodes)) {
      throw new QuorumSettingError(
        `the ${name} quorum must be a whole number from 1 to ${nodes} (the number of nodes), not ${size}`,
      );
    }
  }
}

/** As text: `N=5 L=3 R=3 F=4`, without F if there are no fast rounds. */
export function settingText({ nodes, phase1, classic, fast }: CardinalitySetting): string {
  return `N=${nodes} L=${phase1} R=${classic}${fast === null ? '' : ` F=${fast}`}`;
}

function isCount(value: number): boolean {
  return Number.isSafeInteger(value) && value >= 1;
}
