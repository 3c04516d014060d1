import { expect, test } from 'vitest';
import { seededRng } from '#foundation';
import { namesIn } from '../fault-plan.ts';
import { parseFaultSpecs, partsOf } from '../fault-spec.ts';
import { placeText } from '../place.ts';
import { planSchedule } from '../schedule.ts';
import { parseWhen } from './cue.ts';

const nodes = ['n1', 'n2', 'n3'];
const actions = { compact: null, backup: null };

function planned(nemesis: string, when: string, hasActions = true) {
  return planSchedule({
    specs: parseFaultSpecs(nemesis, nodes, { actions }),
    actionsForPlaces: hasActions ? parseFaultSpecs('compact,backup', nodes, { actions }).flatMap(partsOf) : [],
    when: parseWhen(when, {}),
    nodes,
    timeLimitMs: 30_000,
    intervalMs: 1000,
    rng: seededRng(1),
  }).filter(({ isLastTry }) => isLastTry !== true);
}

/** The different steps, in words. */
function stepsOf(nemesis: string, when: string): readonly string[] {
  const texts = planned(nemesis, when).map(({ plan, cue }) => {
    const fault = plan.on === 'nodes' ? plan.fault : plan;
    const place = 'rules' in fault ? fault.rules[0]?.place : undefined;
    if (place === undefined || !('rules' in fault)) return `${namesIn(plan).join()}${cue ? ` after ${cue.on}` : ''}`;
    return `${fault.variant} at ${placeText(place)} on ${'nodes' in fault ? fault.nodes.join() : 'the leader'}`;
  });
  return [...new Set(texts)].toSorted();
}

test.each([
  ['crash', 'function=f', ['backup', 'compact', 'crash-before at the entry of f on n1,n2,n3']],
  ['crash+power@n2,compact', 'function=f', ['compact', 'power-before at the entry of f on n2']],
  ['delay@leader,compact', 'function=f', ['compact', 'stall at the entry of f on the leader']],
  ['crash:after-sync@n1,backup', 'function=f', ['backup', 'crash-after at a call to the disk in f on n1']],
  [
    'error:eio@n1,backup',
    'function=f',
    ['backup', 'eio at a call to the disk in f on n1', 'eio-once at a call to the disk in f on n1'],
  ],
  ['kill,backup', 'function=f', ['backup', 'crash-before at the entry of f on n1,n2,n3', 'kill after function']],
  ['crash', 'log-line=saved', ['crash-after at a line with "saved" on n1,n2,n3']],
  ['crash:before-sync', 'log-line=saved', ['crash after log-line']],
])('--nemesis %s --when %s', (nemesis, when, steps) => {
  expect(stepsOf(nemesis, when)).toEqual(steps);
});

test('the actions run while the fault waits at its place', () => {
  const [early, armed, action] = planned('crash,compact', 'function=f');
  expect(early).toMatchObject({ isInFirstStart: true, plan: armed?.plan });
  expect(armed).toMatchObject({ isOpening: true, strikeWithinMs: 4000 });
  expect([armed?.hitWithinMs, action?.atMs, action?.isOpening]).toEqual([undefined, armed?.atMs, undefined]);
});

test('without actions, only a crash gets a restart of its node as a cause', () => {
  const [, , restart] = planned('crash@n2', 'function=f', false);
  expect(restart).toMatchObject({ isFallback: true, plan: { fault: { kind: 'kill', nodes: ['n2'] } } });
  expect(planned('delay', 'function=f', false).filter(({ isFallback }) => isFallback === true)).toEqual([]);
});

test.each([
  ['crash', 'function', 'write function=NAME'],
  ['error+kill', 'function=f', 'leave out "+kill"'],
])('--nemesis %s --when %s is refused', (nemesis, when, message) => {
  expect(() => planned(nemesis, when)).toThrow(message);
});
