import { expect, test } from 'vitest';
import { breachesOf, type Ending, type Observation } from './law.ts';

const red: Ending = { status: 1, isCancelled: false, runs: ['run'], reports: {}, announced: 'stderr' };
const green: Ending = { ...red, status: 0, runs: [], announced: null };
const empty: Ending = { ...red, status: 2, runs: [] };
const killed: Ending = { ...red, status: 'killed', runs: null };
const cancelled: Ending = { ...red, isCancelled: true, reports: { 'summary.md': 'with failure' } };
const usual: Observation = {
  hasBug: true,
  endings: [red],
  neighbours: [],
  replayProblem: null,
  leftProcesses: [],
  delays: [],
};

test.for<readonly [string, Partial<Observation>, readonly string[]]>([
  ['a reported failure', {}, []],
  ['a failure that only the continued night reports', { endings: [killed, red] }, []],
  ['a new night after a red one', { endings: [red, empty] }, []],
  ['a correct store that passes', { hasBug: false, endings: [green] }, []],
  ['a killed hunt without a record', { endings: [killed] }, ['lost']],
  ['a continued night that forgets', { endings: [cancelled, empty] }, ['lost']],
  ['a continued night that passes', { endings: [killed, { ...empty, status: 0 }] }, ['lost', 'green']],
  ['a cancelled hunt that passes', { endings: [{ ...green, isCancelled: true }] }, ['green']],
  ['a silent cancelled night', { endings: [{ ...cancelled, runs: null }, red] }, ['no answer']],
  ['a missing report', { endings: [{ ...cancelled, runs: [], reports: { a: 'missing' } }, red] }, ['no report']],
  ['a replaced report', { endings: [{ ...red, reports: { a: 'without failure' } }] }, ['no report']],
  ['a removed run', { replayProblem: 'no such run' }, ['no replay']],
  ['a red night of a correct store', { hasBug: false, endings: [{ ...green, status: 1 }] }, ['accused']],
  ['a false alarm', { hasBug: false, endings: [empty] }, ['accused']],
  ['a failing second command', { neighbours: [1] }, ['accused']],
  ['a command without an end', { endings: [{ ...red, status: 'hung' }] }, ['hung']],
  ['a job that is killed before its answer', { endings: [killed, red], delays: ['it was killed'] }, ['late']],
  ['a process that stays', { leftProcesses: ['node'] }, ['left over']],
])('the law judges %s', ([, seen, rules]) => {
  expect(breachesOf({ ...usual, ...seen }).map((breach) => breach.split(':')[0])).toEqual(rules);
});
