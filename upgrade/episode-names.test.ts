import { expect, test } from 'vitest';
import { parseEpisodes } from '#nemesis';
import { upgradeEpisodeList } from './episode-names.ts';

test.each(['laggard', 'pile', 'straggler', 'blackout', 'relapse', 'flicker', 'operate', 'reshuffle', 'stutter'])(
  'the episode %s is refused when it is typed, and opens when it is stored',
  (name) => {
    expect(() => parseEpisodes(name, null)).toThrow(`"${name}" is neither a pair`);
    expect(parseEpisodes(upgradeEpisodeList(name), null)).toHaveLength(1);
  },
);

test('only whole names are replaced, and an aim stays', () => {
  expect(upgradeEpisodeList('pile@crash-after@sync|data/pile, laggard,single:operate,operate>pile,end')).toBe(
    'deposed@crash-after@sync|data/pile, relay,single:operate,operate>pile,end',
  );
});
