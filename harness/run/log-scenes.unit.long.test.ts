import { expect, test } from 'vitest';
import { NamedQuorums, paxosRules, testedRules } from '#nemesis';
import { cardinalityFamily, parseSetting } from '#quorums';
import { type LogMistake, ModelLogNode } from './testing/model-log.ts';
import { playOn } from './testing/play-scenes.ts';

function play(setting: string, mistake: LogMistake | null, more: Partial<Parameters<typeof playOn>[1]> = {}) {
  return playOn<ModelLogNode>((name, parts) => new ModelLogNode(name, parts, mistake), {
    setting,
    count: 300,
    ...more,
  });
}

const ofAnyRound: readonly LogMistake[] = [
  'is one promise short',
  'is one vote short',
  'picks the lowest round',
  'syncs no promise',
  'syncs no vote',
  'answers before it syncs',
  'votes below a promise',
  'counts an old promise',
  'applies its own vote',
  'reads from its own state while it leads',
];

const ofFastRounds: readonly LogMistake[] = [
  'is one fast vote short',
  'picks any value of a fast round',
  'votes twice in a fast round',
  'votes again in a fast round after a restart',
  'reports no vote behind a hole',
  'stops its recovery at a hole',
];

test.each([
  ...ofAnyRound.map((mistake) => ['3/2/2', mistake] as const),
  ...ofFastRounds.map((mistake) => ['5/3/3/4', mistake] as const),
])('clients convict a store with a leader and %s if it %s', async (setting, mistake) => {
  expect((await play(setting, mistake)).verdict).toBe('invalid');
});

test('datagrams leave holes in classic rounds too', async () => {
  expect((await play('5/3/3', 'stops its recovery at a hole', { transport: 'udp' })).verdict).toBe('invalid');
});

test('a correct store passes, and its scenes are spent so that no rule stays thin', async () => {
  const { verdict, scenes } = await play('5/3/3/4', null, { count: 200 });
  const quorums = new NamedQuorums(['n1', 'n2', 'n3', 'n4', 'n5'], cardinalityFamily(parseSetting('5/3/3/4')));
  const tested = scenes.flatMap((scene) => testedRules(scene, quorums, false));
  const thin = paxosRules.filter(({ id }) => tested.filter((one) => one === id).length < 5).map(({ id }) => id);
  // The first needs datagrams. For the others, a follower has to count the votes for its own request.
  expect([verdict, thin]).toEqual(['valid', ['vote-is-promise', 'repeated-answers', 'apply-in-order']]);
});

test.each(['5/4/2/4', '4/3/2/3', '3/1/3', '3/3/1'])(
  'all plots can be cast with %s, and a correct store passes',
  async (setting) => {
    const { verdict, scenes } = await play(setting, null, { count: 60 });
    expect([verdict, scenes.length]).toEqual(['valid', 60]);
  },
);
