import { settingText } from './cardinality.ts';
import type { QuorumModel } from './model.ts';
import { nearestSafeSettings } from './nearest-safe-settings.ts';
import { examineQuorums } from './safety/examine-quorums.ts';
import type { ExaminationLimits } from './safety/smallest-meeting.ts';
import type { QuorumSystem } from './systems/system.ts';
import { systemText } from './systems/system-text.ts';

/**
 * The reason to refuse `system`, in one or two sentences that begin with `quorums`; null if it is safe. An undecided system
 * is refused like an unsafe one. @throws QuorumSettingError for an invalid system
 */
export function quorumObjection(system: QuorumSystem, options: ExaminationLimits & QuorumModel = {}): string | null {
  const { safety, requirements, reason } = examineQuorums(system, options);
  const quorums = `quorums ${systemText(system)}`;
  switch (safety) {
    case 'safe':
      return null;
    case 'undecided':
      return `${quorums} are not known to be safe: ${reason}.`;
    case 'unsafe': {
      const violated = requirements.filter(({ holds }) => holds === false).map(({ sentence }) => sentence);
      return `${quorums} are unsafe: ${violated.join('; ')}.${nearestSafe(system, options)}`;
    }
  }
}

function nearestSafe(system: QuorumSystem, model: QuorumModel): string {
  if (system.kind !== 'cardinality') return '';
  return ` Nearest safe: ${nearestSafeSettings(system, model).map(settingText).join(' or ')}.`;
}
