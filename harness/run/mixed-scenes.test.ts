import { expect, test } from 'vitest';
import { mixedQuorums, type PlayedScene, seenHandOver } from '#nemesis';
import { parseSetting } from '#quorums';
import { type LogMistake, ModelLogNode } from './testing/model-log.ts';
import { playOn, playScenes } from './testing/play-scenes.ts';

function play(setting: string, changeTo: string, mistake: LogMistake | null, seed = 1) {
  const staged = { setting, changeTo, seed, count: 60 };
  return playOn<ModelLogNode>((name, parts) => new ModelLogNode(name, parts, mistake), staged);
}

/** For each setting of the node that acknowledges the write, the number of hand-overs and of those with split votes. */
function counts(scenes: readonly PlayedScene[], setting: string, changeTo: string, frontNodes: readonly string[] = []) {
  const systemOf = (text: string) => ({ kind: 'cardinality', ...parseSetting(text) }) as const;
  const [from, to] = [systemOf(setting), systemOf(changeTo)];
  const nodes = [...frontNodes, ...Array.from({ length: from.nodes }, (_, place) => `n${place + 1}`)];
  const quorums = mixedQuorums(nodes, { from, to, members: nodes });
  const seen = scenes.flatMap((scene) => seenHandOver(scene, quorums) ?? []);
  const of = (side: string) => seen.filter(({ learner }) => learner === side);
  return Object.fromEntries(
    ['from', 'to'].map((side) => [
      side,
      { all: of(side).length, split: of(side).filter((one) => one.pick === 'election').length },
    ]),
  );
}

const ofFastQuorums = [
  ['5/3/3/5', '5/3/3/4'],
  ['5/3/3/4', '5/3/3/5'],
  ['7/5/3/6', '7/5/3/5'],
  ['10/8/5/8', '10/8/3/7'],
] as const;
const thresholds = (['the first', 'the last', 'no'] as const).map(
  (which) => `picks by a threshold, or else ${which} vote` as const,
);

test.each(ofFastQuorums.flatMap((change) => thresholds.map((mistake) => [...change, mistake] as const)))(
  'from %s to %s, clients convict a leader that %s',
  async (setting, changeTo, mistake) => {
    expect((await play(setting, changeTo, mistake)).verdict).toBe('invalid');
  },
);

test.each(thresholds)('a leader that %s passes a change that keeps its fast quorum', async (mistake) => {
  expect((await play('5/3/3/4', '5/4/3/4', mistake)).verdict).toBe('valid');
});

test.each([
  ['5/3/3', '5/4/2'],
  ['5/4/2', '5/3/3'],
  ['3/2/2', '3/3/1'],
])('a correct store loses a write between %s and %s, whose quorums need not meet', async (setting, changeTo) => {
  expect((await play(setting, changeTo, null)).verdict).toBe('invalid');
});

test('a leader that picks by the most votes passes, and only the smaller fast quorum leaves room for split votes', async () => {
  const { verdict, scenes } = await play('5/3/3/5', '5/3/3/4', null);
  const { from, to } = counts(scenes, '5/3/3/5', '5/3/3/4');
  expect([verdict, from?.split]).toEqual(['valid', 0]);
  expect(Math.min(from?.all ?? 0, to?.split ?? 0)).toBeGreaterThan(6);
});

test.each([
  ['5/3/3', '5/4/3'],
  ['5/3/3', '5/3/3/4'],
  ['3/2/2', '3/3/2'],
  ['5/5/1/5', '5/5/1/3'],
])('writes are handed both ways between %s and %s, and a correct store passes', async (setting, changeTo) => {
  const { verdict, scenes } = await play(setting, changeTo, null);
  const { from, to } = counts(scenes, setting, changeTo);
  expect(verdict).toBe('valid');
  expect(Math.min(from?.all ?? 0, to?.all ?? 0)).toBeGreaterThan(6);
});

test('a scene does not count if the writer and the next leader have the same setting', async () => {
  const { scenes } = await play('5/3/3', '5/4/3', null);
  const alike = scenes.map((played) => ({ ...played, scene: { ...played.scene, changed: [] } }));
  expect(counts(alike, '5/3/3', '5/4/3')).toEqual({ from: { all: 0, split: 0 }, to: { all: 0, split: 0 } });
});

test.each([0, 2])(
  'without a leader and with %i separate proposers, only a threshold loses a write',
  async (frontNodes) => {
    const staged = { protocol: 'fast', setting: '5/3/3/5', changeTo: '5/3/3/4', count: 100, frontNodes } as const;
    const correct = await playScenes({ ...staged, mistake: null });
    const broken = await playScenes({ ...staged, mistake: 'picks by a threshold' });
    expect([correct.verdict, broken.verdict]).toEqual(['valid', 'invalid']);
    const { from, to } = counts(correct.scenes, '5/3/3/5', '5/3/3/4', ['p1', 'p2'].slice(0, frontNodes));
    expect(Math.min(from?.all ?? 0, to?.split ?? 0)).toBeGreaterThan(13);
  },
);
