import { expect, test } from 'vitest';
import type { NodeActivity, NodeTraffic, Role } from '#interfaces';
import { provedSubjects } from './proofs.ts';
import { type RoleFacts, type RoleWork, roleFacts, runCourse } from './role-facts.ts';
import { factsOfAGoodRun } from './testing/facts-of-a-good-run.ts';
import { timedHistory } from './testing/timed-history.ts';

const silent: NodeTraffic = {
  sentAgoMs: null,
  firstWorkAgoMs: null,
  lastWorkAgoMs: null,
  wasCalled: false,
  hasTalked: false,
  link: 'none',
  sharesFiles: false,
};
/** The run looks at its nodes at second 100. */
const ago = (second: number): number => (100 - second) * 1000;
const until = (second: number): Partial<NodeTraffic> => ({
  firstWorkAgoMs: ago(2),
  lastWorkAgoMs: ago(second),
  sentAgoMs: ago(second),
});

/** The node n1 is killed from second 15 to second 20, and the clients go on until second 29. */
function factsOf(nodes: readonly Partial<NodeActivity>[], role: Partial<Role> = {}, isWhole = true): RoleFacts[] {
  const calls = Array.from({ length: 30 }, (_, at) => ({ at, f: 'order', node: 'api' }));
  const worker = { name: 'mail', nodes: ['n1', 'n2'], servesClients: false, isPortless: true, restarts: true, ...role };
  const all = nodes.map((own, at) => ({
    node: worker.nodes[at] ?? '',
    ageMs: 0,
    firstStartAgoMs: 100_000,
    hasFinished: false,
    failures: [],
    ...own,
  }));
  return [...roleFacts([worker], runCourse(timedHistory(calls, [[15, 20]])), { atMs: 100_000, isWhole, nodes: all })];
}

test.each<[string, Partial<NodeTraffic>, Partial<Role>, RoleWork]>([
  ['has sent nothing', {}, {}, 'never'],
  ['has only logged in', { sentAgoMs: ago(20), link: 'open' }, {}, 'never'],
  ['only listens, and was hit', {}, { isPortless: false }, 'never'],
  ['only listens', {}, { isPortless: false, nodes: ['n2'] }, 'quiet'],
  ['may get no fault', {}, { faults: [] }, 'quiet'],
  ['waits for a lock', { sentAgoMs: ago(20), link: 'waiting' }, {}, 'quiet'],
  ['shares a volume', { sharesFiles: true }, {}, 'unseen'],
  ['has done one job', { hasTalked: true }, {}, 'seen'],
  ['goes on after the faults', until(21), {}, 'seen'],
  ['ends with the faults', until(15), {}, 'stopped'],
  ['is a server that is no longer asked', { ...until(15), wasCalled: true }, {}, 'seen'],
  ['waits for a lock after the faults', { ...until(15), link: 'waiting' }, {}, 'seen'],
  ['only logs in after the faults', { ...until(15), link: 'open', sentAgoMs: ago(20) }, {}, 'idle'],
  ['logs in when the clients end', { ...until(15), link: 'open', sentAgoMs: ago(28) }, {}, 'seen'],
])('a role that %s', (_, traffic, role, work) => {
  const roles = factsOf([{ traffic: { ...silent, ...traffic } }], role);
  expect(roles).toMatchObject([{ work, isSettled: ['seen', 'unseen', 'quiet'].includes(work) }]);
  expect(provedSubjects(factsOfAGoodRun({ roles })).includes('role:mail')).toBe(work === 'seen');
});

test('one node at work is enough, also with short lives, and a run that cannot see or wait accuses no role', () => {
  const short = { hasFinished: true, traffic: { ...silent, sentAgoMs: 0 } };
  expect(factsOf([{ traffic: silent }, short])).toMatchObject([{ work: 'seen' }]);
  expect(factsOf([{}])).toMatchObject([{ work: 'unseen' }]);
  expect(factsOf([{ traffic: { ...silent, ...until(15) } }], {}, false)).toMatchObject([{ work: 'unseen' }]);
});

test.each<[string, number, readonly number[], boolean, boolean]>([
  ['for ever', 2, [90, 93, 96, 99], true, false],
  ['slowly', 35, [55, 91], true, false],
  ['before any fault', 2, [4, 7], true, true],
  ['during the fault', 0.1, [16, 17, 18, 19], false, true],
  ['until its database has recovered', 0.1, [21, 31, 41, 45], false, true],
  ['once, long after the fault', 70, [70], false, false],
])('a node that fails %s', (_, lifeSeconds, ends, isFailing, isSettled) => {
  const failures = ends.map((end) => ({ agoMs: ago(end), lifeMs: lifeSeconds * 1000 }));
  const ageMs = ago(ends.at(-1) ?? 0) - 1000;
  expect(factsOf([{ failures, ageMs }])).toMatchObject([{ failing: isFailing ? ['n1'] : [], isSettled }]);
});

test.each<[string, Partial<NodeActivity['failures'][number]>, boolean]>([
  ['after some work', { lifeMs: 2000 }, true],
  ['between lives that finish', { lifeMs: 100, followsFinish: true, isMended: true }, true],
  ['at its start', { lifeMs: 100 }, false],
  ['in lives that began before the fault', { lifeMs: 20_000 }, false],
])('a worker that fails twice after a fault, while clients are served: %s', (_, life, isFailing) => {
  const failures = [24, 28].map((end) => ({ agoMs: ago(end), lifeMs: 0, ...life }));
  expect(factsOf([{ failures, ageMs: ago(29) }])).toMatchObject([{ failing: isFailing ? ['n1'] : [] }]);
  expect(factsOf([{ failures, ageMs: ago(29) }], { servesClients: true })).toMatchObject([{ failing: [] }]);
});

test.each<[string, Partial<NodeTraffic>, Partial<RoleFacts>]>([
  ['has fallen silent', {}, { work: 'stopped', stoppedNodes: ['n1'], isSettled: false }],
  ['keeps its connection', { link: 'open' }, { work: 'seen' }],
  ['asks for a lock now and then', { sentAgoMs: ago(90) }, { work: 'seen' }],
  ['is a server', { wasCalled: true }, { work: 'seen' }],
])('beside a worker that goes on, another one %s', (_, traffic, facts) => {
  const nodes = [{ ...until(15), ...traffic }, until(99)].map((own) => ({ traffic: { ...silent, ...own } }));
  expect(factsOf(nodes)).toMatchObject([facts]);
});
