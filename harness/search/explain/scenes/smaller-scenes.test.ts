import { expect, test } from 'vitest';
import { type Scene, sceneSorts, type Turn } from '#nemesis';
import { type PlayAll, smallerScenes } from './smaller-scenes.ts';

const write: Turn = { kind: 'turn', node: 'n1', request: 'write', waves: [{ to: ['n2'] }] };
const read: Turn = { kind: 'turn', node: 'n3', request: 'read', waves: [{ to: ['n2'] }] };
const drawn: Scene = {
  steps: [
    { kind: 'free', nodes: ['n2'], request: 'write' },
    {
      ...write,
      waves: [
        { to: ['n2'], twice: true },
        { to: ['n3'], late: ['n2'] },
      ],
    },
    { kind: 'power', nodes: ['n1', 'n2'] },
    { ...read, node: 'n1' },
    read,
    { kind: 'free', nodes: ['n1'], request: 'read' },
  ],
};
const effort = { runsMax: 4, times: 6 };

/** A store that loses the write of n1 for the read of n3 if n2 ends in one of these ways. */
function losingAt(kinds: readonly string[]): PlayAll {
  const fails = ({ steps }: Scene): boolean =>
    steps.some((step) => step.kind === 'turn' && step.request === 'write') &&
    steps.some((step) => step.kind === 'turn' && step.node === 'n3') &&
    steps.some((step) => 'nodes' in step && kinds.includes(step.kind) && step.nodes.includes('n2'));
  return async (scenes, plays) => scenes.map((scene) => ({ plays, failed: fails(scene) ? plays / 2 : 0 }));
}

test.each([
  [
    ['kill', 'power'],
    ['network', 'restart'],
  ],
  [['power'], ['network', 'restart', 'power']],
])('a bug that needs one of %j keeps only its steps, and has the sorts %j', async (kinds, sorts) => {
  const [smallest] = await smallerScenes(drawn, losingAt(kinds), effort);
  expect(smallest?.scene.steps).toEqual([write, { kind: kinds[0], nodes: ['n2'] }, read]);
  expect(sceneSorts(smallest?.scene ?? drawn)).toEqual(sorts);
});

test('with a leader, a request goes together with its election, and no run is longer than allowed', async () => {
  const act = (turn: Turn): Scene['steps'] => [
    { kind: 'alone', nodes: [turn.node] },
    { ...turn, request: 'lead' },
    turn,
  ];
  const other = act({ ...read, node: 'n2' });
  const needed = [...act(write), ...act(read)];
  const playAll: PlayAll = async (scenes, plays) => {
    expect(plays * scenes.flatMap(({ steps }) => steps).length).toBeLessThanOrEqual(60);
    const fails = ({ steps }: Scene): boolean => JSON.stringify(steps).includes(JSON.stringify(needed).slice(1, -1));
    return scenes.map((scene) => ({ plays, failed: Number(fails(scene)) }));
  };
  const long = { leader: 'n2', steps: [...other, ...other, ...needed, ...other] };
  const [smallest] = await smallerScenes(long, playAll, { runsMax: 2, times: 2, stepsMax: 60 });
  expect(smallest?.scene.steps).toEqual(needed);
});

test('a scene that never fails again has no smaller form', async () => {
  expect(await smallerScenes(drawn, losingAt([]), effort)).toEqual([]);
});
