import type { CardinalitySetting } from '../cardinality.ts';
import type { QuorumModel } from '../model.ts';
import { checkSetting } from '../requirement.ts';
import { examineSideBySide, type SideBySide } from '../safety/side-by-side.ts';

/** The result of `checkChange`. */
export type ChangeReport = Pick<SideBySide, 'safety' | 'disjoint' | 'needsPick'>;

/**
 * Checks whether nodes with these two settings may run at the same time, as in a rolling restart. That needs each setting to be safe by
 * itself. It is `undecided` if it depends on how a leader picks a value, and the model does not say that.
 * @throws QuorumSettingError for invalid sizes
 */
export function checkChange(
  today: CardinalitySetting,
  candidate: CardinalitySetting,
  model: Pick<QuorumModel, 'rounds' | 'picks'> = {},
): ChangeReport {
  const reports = [today, candidate].map((setting) => checkSetting(setting, model));
  if (reports.some(({ isSafe }) => !isSafe)) return { safety: 'unsafe', disjoint: null, needsPick: null };
  const { safety, disjoint, needsPick } = examineSideBySide(
    { ...today, kind: 'cardinality' },
    { ...candidate, kind: 'cardinality' },
    model,
  );
  return { safety: needsPick === null ? safety : 'undecided', disjoint, needsPick };
}
