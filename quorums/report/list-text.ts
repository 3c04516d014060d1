import { textTable, wholeAnswer } from '#foundation';
import { raftNote } from './for-raft.ts';
import { countOf, duration, percent } from './numbers-in-words.ts';
import type { PathPrice } from './price.ts';
import { type ListedSetting, lossesOf, type SettingsList } from './settings-list.ts';
import { fastRoundNotes, shownCases } from './writes-in-words.ts';
import { placementLines } from './zone-placement.ts';
import { lossesText } from './zones-text.ts';

/** The text that `quorum list` prints: the recommendation with its reason, and all settings as a table. */
export function listText({ nodes, settings, why, placement }: SettingsList): string {
  const [best] = settings;
  if (best === undefined) return '';
  const hasFast = best.sizes.fast !== null;
  const cases = shownCases(hasFast);
  const hasLatency = best.price.paths.classic?.latency !== null;
  const header = [
    'L',
    'R',
    ...(hasFast ? ['F'] : []),
    ...cases.map((writeCase) => columnNames[writeCase]),
    ...(hasFast ? ['fast path', 'fast in'] : []),
    'classic in',
    ...(hasFast ? ['collide'] : []),
    '',
  ];
  const row = (listed: ListedSetting): readonly (string | number)[] => {
    const { sizes, price } = listed;
    return [
      sizes.phase1,
      sizes.classic,
      ...(sizes.fast === null ? [] : [sizes.fast]),
      ...cases.map((writeCase) => price.writes[writeCase].crashesSurvived ?? '?'),
      ...(hasFast ? [price.paths.fast?.crashesSurvived ?? '?', waitOf(price.paths.fast)] : []),
      waitOf(price.paths.classic),
      ...(hasFast ? [price.collisionProbability === null ? '?' : percent(price.collisionProbability)] : []),
      notes(listed, listed === best),
    ];
  };
  const warned = settings.filter(({ isNotForRaft }) => isNotForRaft).length;
  const lines = [
    `${countOf(settings.length, 'safe setting')} for ${countOf(nodes, 'node')}${settings.every(({ isOnFront }) => isOnFront) ? ', on the Pareto front: no quorum can shrink unless another one grows' : ''}.${warned === 0 ? '' : ` ${warned} ${warned === 1 ? 'is' : 'are'} not for Raft.`}`,
    `Recommended: ${best.text}${raftNote(best)}: ${why}.`,
    ...(placement === null ? [] : placementLines(placement, { nodes, recommended: best.text })),
    '',
    ...textTable([header, ...settings.map(row)]),
    '',
    'L, R, F: size of a quorum in phase 1, in a classic round and in a fast round.',
    'writes: crashes that writes survive, whichever nodes crash. leader lives: the same if the leader is not among them.',
    ...(hasFast
      ? [
          'revised, classic round, fast path: the same with revised recovery, in a classic round, and on the fast path.',
          ...fastRoundNotes,
        ]
      : []),
    hasLatency
      ? `${hasFast ? 'fast in, classic in' : 'classic in'}: median ms until the client's node knows the result, counting only message delays.`
      : `${hasFast ? 'fast in, classic in' : 'classic in'}: average time until the quorum has answered, in mean reply times of a node.`,
    ...(hasFast ? ['collide: probability that two simultaneous proposals collide.'] : []),
  ];
  return wholeAnswer([[{ items: lines }]]);
}

const columnNames = {
  leaderCrashed: 'writes',
  leaderAlive: 'leader lives',
  leaderAliveRevised: 'revised',
  classicRound: 'classic round',
} as const;

function waitOf(price: PathPrice | null): string {
  const value = price?.latency?.medianMs ?? price?.waiting ?? null;
  return value === null ? '?' : duration(value);
}

function notes(listed: ListedSetting, isBest: boolean): string {
  const { knownAs, isOnFront } = listed;
  const lost = lossesText(lossesOf(listed));
  return [
    ...(isBest ? ['recommended'] : []),
    ...(listed.isNotForRaft ? ['not for Raft'] : []),
    ...(lost === '' ? [] : [lost]),
    ...knownAs,
    ...(isOnFront ? [] : ['not on the front']),
  ].join('; ');
}
