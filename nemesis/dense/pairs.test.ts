import { expect, test } from 'vitest';
import { seededRng } from '#foundation';
import type { Place } from '#interfaces';
import { namesIn } from '../fault-plan.ts';
import type { FaultStep } from '../fault-schedule.ts';
import { parseFaultSpecs, partsOf } from '../fault-spec.ts';
import { placeRuleOf } from '../place-fault.ts';
import { planSchedule } from '../schedule.ts';
import { parseWhen } from './cue.ts';
import { parseEpisodes, printEpisodes } from './episode-list.ts';
import { familyOf } from './families.ts';

const nodes = ['n1', 'n2', 'n3'];
const nemesis = 'partition,kill,crash,pause,replace-member,compact,handover';
const specs = parseFaultSpecs(nemesis, nodes, { actions: { compact: null, handover: 'leader' } }).flatMap(partsOf);

/** The steps of each episode. In them n1 stands for the leader. */
function episodesOf(list: string): readonly (readonly FaultStep[])[] {
  const when = { ...parseWhen('any', {}), episodes: parseEpisodes(list, specs) };
  const steps = planSchedule({ specs, nodes, when, timeLimitMs: 120_000, intervalMs: 1000, rng: seededRng(1) });
  const starts = [...steps.keys()].filter((at) => steps[at]?.isOpening === true);
  return starts.map((start, at) => steps.slice(start, starts[at + 1])).filter(([first]) => first?.isLastTry !== true);
}

const familiesOf = (steps: readonly FaultStep[]): readonly string[] =>
  steps.flatMap(({ plan }) => namesIn(plan).map(familyOf));

/** The node of a step, and the other one that it names. */
function targetOf(step: FaultStep | undefined): string {
  const fault = step?.plan.on === 'nodes' ? step.plan.fault : null;
  return fault === null || !('nodes' in fault)
    ? ''
    : [...fault.nodes, ...('other' in fault ? [fault.other] : [])].join(' ');
}

test('the episodes come in the order of the list, each with its two families and sometimes a third', () => {
  const episodes = episodesOf('pause>compact,members>down');
  for (const [number, steps] of episodes.entries())
    expect([steps[0]?.episode, ...familiesOf(steps).slice(0, 2)]).toEqual(
      number % 2 === 0 ? ['pause>compact', 'pause', 'compact'] : ['members>down', 'members', 'down'],
    );
  expect(new Set(episodes.map(({ length }) => length))).toEqual(new Set([2, 3]));
});

test('the second step hits the leader, the node of the first, or another follower', () => {
  const roles = episodesOf('pause>down').map(([first, second]) => {
    const [one, other] = [targetOf(first), targetOf(second)];
    return `${one === 'n1' ? 'leader' : 'follower'} ${other === 'n1' ? 'leader' : other === one ? 'same' : 'other'}`;
  });
  expect(new Set(roles)).toEqual(
    new Set(['leader leader', 'leader other', 'follower leader', 'follower same', 'follower other']),
  );
});

test('the other node of an action at the leader is often the target of the step before or after it', () => {
  const isSame = (action: FaultStep | undefined, pause: FaultStep | undefined): boolean =>
    targetOf(action) === `n1 ${targetOf(pause)}`;
  expect(episodesOf('pause>handover').filter(([pause, action]) => isSame(action, pause)).length).toBeGreaterThan(15);
  expect(episodesOf('handover>pause').filter(([action, pause]) => isSame(action, pause)).length).toBeGreaterThan(15);
});

test('a change of members asks the leader first, unless the leader is the member', () => {
  const targets = episodesOf('members>pause').map(([change]) => targetOf(change));
  expect(new Set(targets)).toEqual(new Set(['n2 n1', 'n3 n1', 'n1 n2', 'n1 n3']));
});

test('gaps go from a millisecond to a few intervals, and most steps bring writes', () => {
  const episodes = episodesOf('pause>compact');
  const gaps = episodes.flatMap(([first, second]) =>
    second?.cue === undefined ? (second?.atMs ?? 0) - (first?.atMs ?? 0) : [],
  );
  expect([Math.min(...gaps) < 3, Math.max(...gaps) > 1500, Math.max(...gaps) <= 3000]).toEqual([true, true, true]);
  const share = episodes.flat().filter(({ burst }) => burst !== undefined).length / episodes.flat().length;
  expect(share).toBeGreaterThan(0.4);
  expect(share).toBeLessThan(0.9);
});

const place: Place = { kind: 'call', call: 'sync', files: 'data/a b,c@d|e%', stack: ['map<a, b>::put', 'main'] };

test('a fault at a place waits during its episode, once for each outcome, whatever signs the names have', () => {
  const list = printEpisodes([{ name: 'pause>compact', aim: { place, outcomes: ['crash-before', 'crash-after'] } }]);
  const waiting = episodesOf(list)
    .slice(0, 2)
    .map((steps) => {
      const [first, ...others] = steps;
      const rule = first?.plan.on === 'nodes' ? placeRuleOf(first.plan.fault) : null;
      return [rule?.place, rule?.outcome, first?.hitWithinMs, ...familiesOf(others).slice(0, 2)];
    });
  expect(waiting).toEqual([
    [place, 'halt-before', undefined, 'pause', 'compact'],
    [place, 'halt-after', undefined, 'pause', 'compact'],
  ]);
});

test.each([
  ['pause>kill', '--nemesis has no "kill"'],
  ['pause>dwon', 'did you mean "down"?'],
  ['single:stop', '--nemesis has no "stop"'],
  ['chace', 'did you mean "chase"?'],
  ['pause>pause>pause', 'a pair has two steps'],
  ['chase@eio@sync|wal', '"eio" needs error in --nemesis'],
  ['chase@eio@function|f', '"eio" cannot happen at the entry of f'],
  ['chase@crash-before@sync|%', 'is not a failpoint'],
])('--episodes %s is refused', (list, message) => {
  expect(() => parseEpisodes(list, specs)).toThrow(message);
});
