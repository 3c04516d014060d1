import { isRound, roundNumber, roundOwner, roundStep, roundsPerSetting, settingOf } from './round.ts';

const steps = ['', ', fast', ', recovery', ', coordinated recovery'] as const;

/**
 * A round as text: `round 2 of n1`, `round 2 of n1, fast`, `round 5 of n1 with quorums 1` after a change of the quorums, or `no
 * round` for 0. `names`: the node names by index. In a sentence, put a comma after it, because the step follows a comma.
 * protocol.md section 1.
 */
export function roundWords(round: number, names: readonly string[]): string {
  if (round === 0) return 'no round';
  if (!isRound(round)) return `round ${round}`;
  const setting = settingOf(round);
  const quorums = setting === 0 ? '' : ` with quorums ${setting}`;
  const number = roundNumber(round) % roundsPerSetting;
  return `round ${number} of ${names[roundOwner(round)] ?? '?'}${quorums}${steps[roundStep(round)] ?? ''}`;
}
