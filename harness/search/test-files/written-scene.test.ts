import { expect, test } from 'vitest';
import { readSceneStep, type WrittenSceneStep, writtenSceneStep } from './written-scene.ts';

const nodes = ['n1', 'n2', 'n3'];
const cast = { nodes, clientNodes: nodes, hasLeader: true };

test.each<WrittenSceneStep>([
  { read: 'n1 n2' },
  { power: 'n3' },
  { 'cut-off': 'n2 n3', until: 'n3' },
  { write: 'n1', via: 'n2', waves: ['n3', 'nobody'], stops: true },
  { lead: 'n1', waves: [{ to: 'n2', unheard: 'n3', late: 'n3 n2', failing: 'n2', twice: true }] },
])('%j is written as it was read', (written) => {
  expect(writtenSceneStep(readSceneStep(written, cast))).toEqual(written);
});

test.each<[WrittenSceneStep, string]>([
  [{ read: 'n1', write: 'n2' }, 'exactly one of the keys'],
  [{ read: 'n4' }, '"n4" is none of the nodes'],
  [{ read: 'n1 n2', waves: ['n3'] }, 'exactly one node'],
  [{ resume: 'n1' }, 'need "waves"'],
  [{ kill: 'n1', until: 'n1' }, 'only "cut-off" takes'],
  [{ 'cut-off': 'n1', until: 'n2' }, 'possible here: n1.'],
  [{ kill: 'n1', stops: true }, 'takes no other key'],
  [{ read: 'n1', waves: [{ to: 'n2', failing: 'n3' }] }, 'possible here: n2.'],
])('%j is refused', (written, message) => {
  expect(() => readSceneStep(written, cast)).toThrow(message);
});
