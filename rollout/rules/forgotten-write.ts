import type { NamedQuorums, PlayedScene } from '#nemesis';
import { failedPlay } from './failed-play.ts';
import type { Sign } from './scene-signs.ts';

/**
 * The sign of a scene whose last write could reach the next read only through nodes that have restarted since. Either they have forgotten
 * their votes, or the votes were not reported or picked. Null: the scene has no wrong answer, or no such write. Pure.
 */
export function forgottenWrite(played: PlayedScene, quorums: NamedQuorums): Omit<Sign, 'kind'> | null {
  if (played.key === null || !played.isViolated) return null;
  const { turns, restarts } = failedPlay(played, quorums);
  const changes = turns.filter(({ request }) => request === 'write' || request === 'cas');
  const write = changes.at(-1);
  if (write?.outcome !== 'ok') return null;
  const read = turns.find(({ place, request }) => place > write.place && request === 'read');
  if (read?.outcome !== 'ok' || read.isResumed) return null;
  const between = restarts.filter(({ place }) => write.place < place && place < read.place);
  const ends = write.told
    .filter((node) => read.asked.includes(node))
    .map((node) => between.find((restart) => restart.node === node)?.loss);
  if (ends.length === 0 || ends.includes(undefined)) return null;
  const hasRival = turns.some(({ place, outcome }) => place < write.place && outcome !== 'ok');
  return {
    rules: [
      ...new Set(ends.map((loss) => `vote-survives-${loss}`)),
      'report-votes',
      'adopt-value',
      ...(hasRival ? ['highest-round', 'fast-pick'] : []),
    ],
    words: 'only nodes that have restarted can tell a read of the last write',
  };
}
