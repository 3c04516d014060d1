import { expect, test } from 'vitest';
import type { Op } from '#checker';
import type { Violation } from '#harness/judge';
import type { PlayedScene } from '#nemesis';
import type { PageLogs } from '../page/page-logs.ts';
import { failedScene } from './failed-scene.ts';
import { sceneLines } from './scene-story.ts';
import { sceneSvg } from './scene-svg.ts';

const nodes = ['n1', 'n2'];
const ops = [100, 200].flatMap((atMs, place): readonly Op[] => {
  const wave = { trip: 0, reached: ['n2'], heard: ['n2'], goesOn: true };
  const played: PlayedScene = {
    scene: { steps: [{ kind: 'turn', node: 'n1', request: 'read', waves: [{ to: ['n2'] }] }] },
    key: `r${atMs}`,
    steps: [{ atMs, outcome: 'ok', waves: [wave, wave] }],
    isViolated: false,
  };
  const at = (line: number) => ({ index: 3 * place + line, timeNs: (atMs + 10 * line) * 1e6 });
  const read = { process: 0, f: 'read', key: `r${atMs}`, node: 'n1' };
  return [
    { ...at(0), ...read, type: 'invoke', value: null },
    { ...at(1), ...read, type: 'ok', value: '<b>' },
    { ...at(2), process: 'nemesis', type: 'info', f: 'quorum', value: { phase: 'scene', played } },
  ];
});
const logs: PageLogs = { nodes, rows: [[205, 1, 7, '{"instance": 4}']], events: [], openAtMs: null, notes: [] };
const sceneOf = (own: Partial<Violation>) =>
  failedScene(
    { kind: '', family: 'data', sentence: '', check: '', place: null, atMs: null, ...own },
    { ops, logs },
    nodes,
  );

test.each<[Partial<Violation>, number | undefined]>([
  [{ operations: [0], atMs: 210 }, 1],
  [{ atMs: 210 }, 2],
  [{ atMs: 150 }, undefined],
  [{ claim: { node: 'n2', line: 7 } }, 2],
  [{ claim: { instance: '4' }, sentence: 'Instance 5' }, 2],
  [{ sentence: 'Key "r100": two values' }, 1],
  [{ sentence: 'n2, line 7: it voted below its promise' }, 2],
  [{ sentence: 'Instance 4: two values' }, 2],
  [{ sentence: 'Instance 5: two values' }, undefined],
])('the violation %j is in scene %s', (violation, number) => {
  expect(sceneOf(violation)?.number).toBe(number);
});

test('a scene shows its true answers, as text', () => {
  const scene = sceneOf({ operations: [0] });
  expect(scene && sceneLines(scene)).toEqual([
    '1. n1 gets "read". In waves 1 and 2 it reaches and hears n2. n1 answers "read" with "<b>".',
  ]);
  expect(scene && sceneSvg(scene).text).toMatch(/class="blamed">.*read: [^<]*b[^<]*<\/text>/);
});
