import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { unwrapped } from '#foundation';
import { suiteFolder } from '#foundation/testing';
import type { MeasureResults } from '#rollout';
import { callBallotproof } from '../testing/call-ballotproof.ts';
import type { Ended } from '../testing/start-ballotproof.ts';
import { buildVotingStore, type VotingBug } from '../testing/voting-store.ts';

const folder = suiteFolder('long-outages-');

function simulated(words: string, bug?: VotingBug): Promise<Ended> {
  const system = buildVotingStore(join(folder, bug ?? 'correct'), { rounds: 'owned', ...(bug && { bug }) });
  const options = ['--system', system, '--environment', 'sim', '--seed', '1', '--store', join(folder, 'store')];
  return callBallotproof(...words.split(' '), ...options);
}

describe('a long outage', { tags: ['simulator', 'cc'] }, () => {
  test('convicts nodes that go on with smaller quorums after two minutes, and not their twin', async () => {
    const measured = async (bug?: VotingBug): Promise<MeasureResults> =>
      JSON.parse((await simulated('quorum measure 3/2/2 --json', bug)).stdout) as MeasureResults;
    expect((await measured('shrinksQuorums')).rows.find(({ isViolation }) => isViolation)?.measured).toMatch(
      /^The nodes give up their classic quorum .* a write succeeded after 12\d\.\d s/,
    );
    const { outcome, rows } = await measured();
    const watched = rows.flatMap(({ watchedMs }) => watchedMs ?? []);
    expect([outcome, watched.map((ms) => ms >= 180_000)]).toEqual(['agrees', [true, true]]);
  });

  test('in a partition convicts nodes that begin to answer reads or take writes alone, and not their twin', async () => {
    const outage = 'run register --nemesis quorum:long-outage --nemesis-interval 4 --time-limit 4 --rate 10';
    const [broken, twin] = [await simulated(outage, 'readsAlone'), await simulated(outage)];
    expect([broken.status, twin.status]).toEqual([1, 0]);
    expect(broken.stdout).toMatch(/^INVALID: Stale read/);
    expect(await simulated(outage, 'shrinksSoon')).toMatchObject({ status: 1 });
  });

  test('after a step shows nodes that fall back to their first quorums, and not their twin', async () => {
    const change =
      'run register --quorums 3/2/2 --change-to 3/3/2 --nemesis quorum-change --nemesis-interval 4 --time-limit 4 --rate 10';
    expect(unwrapped((await simulated(change, 'fallsBackToFirst')).stdout)).toMatch(
      /were enough for a new round after 3\d s alone/,
    );
    expect(await simulated(change)).toMatchObject({ status: 0 });
  });
});
