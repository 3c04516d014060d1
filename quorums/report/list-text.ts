import { textTable } from '#foundation';
import { countOf, duration, percent } from './numbers-in-words.ts';
import { type PathPrice, quorumPaths } from './price.ts';
import type { ListedSetting, SettingsList } from './settings-list.ts';
import { pathsText } from './zones-text.ts';

/** The text that `quorum list` prints: the recommendation with its reason, and all settings as a table. */
export function listText({ nodes, settings, why }: SettingsList): string {
  const [best] = settings;
  if (best === undefined) return '';
  const paths = quorumPaths.filter((path) => best.price.paths[path] !== null);
  const hasFast = best.sizes.fast !== null;
  const hasLatency = best.price.paths.classic?.latency !== null;
  const header = [
    'L',
    'R',
    ...(hasFast ? ['F'] : []),
    ...paths.map((path) => columnNames[path]),
    ...(hasFast ? ['fast in'] : []),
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
      ...paths.map((path) => price.paths[path]?.crashesSurvived ?? '?'),
      ...(hasFast ? [waitOf(price.paths.fast)] : []),
      waitOf(price.paths.classic),
      ...(hasFast ? [price.collisionProbability === null ? '?' : percent(price.collisionProbability)] : []),
      notes(listed, listed === best),
    ];
  };
  return [
    `${countOf(settings.length, 'safe setting')} for ${countOf(nodes, 'node')}${settings.every(({ isOnFront }) => isOnFront) ? ', on the Pareto front: no quorum can shrink unless another one grows' : ''}.`,
    `Recommended: ${best.text}: ${why}.`,
    '',
    ...textTable([header, ...settings.map(row)]),
    '',
    'L, R, F: size of a quorum in phase 1, in a classic round and in a fast round.',
    `${paths.map((path) => columnNames[path]).join(', ')}: crashes that the path survives, whichever nodes crash.`,
    hasLatency
      ? `${hasFast ? 'fast in, classic in' : 'classic in'}: median ms until the client's node knows the result, counting only message delays.`
      : `${hasFast ? 'fast in, classic in' : 'classic in'}: average time until the quorum has answered, in mean reply times of a node.`,
    ...(hasFast ? ['collide: probability that two simultaneous proposals collide.'] : []),
    '',
  ].join('\n');
}

const columnNames = {
  fast: 'fast path',
  classic: 'classic path',
  leaderChange: 'leader change',
  collisionRecovery: 'recovery',
} as const;

function waitOf(price: PathPrice | null): string {
  const value = price?.latency?.medianMs ?? price?.waiting ?? null;
  return value === null ? '?' : duration(value);
}

function notes({ knownAs, isOnFront, lost }: ListedSetting, isBest: boolean): string {
  return [
    ...(isBest ? ['recommended'] : []),
    ...(lost === null || lost.length === 0 ? [] : [pathsText(lost)]),
    ...knownAs,
    ...(isOnFront ? [] : ['not on the front']),
  ].join('; ');
}
