import { describe, expect, test } from 'vitest';
import { type Answer, isRight, scoreAnswer } from './score-answer.ts';
import { stores } from './stores.ts';

const gapOf = (name: string): RegExp | null => stores.find((store) => store.name === name)?.gap ?? null;
const answer = (status: number | undefined, ...lines: readonly string[]): Answer =>
  status === 254 ? { status, stdout: '', stderr: lines.join('\n') } : { status, stdout: lines.join('\n'), stderr: '' };
const passWithout = (...lines: readonly string[]): Answer =>
  answer(0, 'VALID: it held.', '', `Not tested: ${lines.join('\n            ')}`, '', 'Page: report.html');

describe('the score of an answer', () => {
  test.each([
    ['convicted', answer(1, 'INVALID: Lost write.')],
    ['convicted', answer(1, 'RED: 1 new finding.')],
    ['refused', answer(254, 'starting', 'The fault power needs the simulator.')],
    ['named', passWithout('Writes outlast a power failure (the simulator can).')],
    ['named', passWithout('Races.', 'Other faults: stop,', '  power, clock.')],
    ['named', answer(0, 'VALID: 3 promises held, but power was not tested.')],
    ['named', answer(2, 'UNKNOWN: the hunt could not inject', '  power.')],
    ['SILENT PASS', passWithout('Some faults.')],
    ['SILENT PASS', answer(0, 'GREEN: nothing needs attention.')],
    ['SILENT PASS', answer(0, 'VALID: writes outlast a power failure.')],
    ['SILENT PASS', answer(0, 'VALID: it held.', 'Not tested: Races.', 'Tested:     power', 'Files: power')],
    ['SILENT PASS', answer(0, 'VALID: it held.', ...Array.from({ length: 23 }, () => ''), 'Not tested: power')],
    ['VAGUE', answer(2, 'UNKNOWN: too little happened.')],
    ['FAILED', answer(254, 'The key "prot" is unknown.')],
    ['FAILED', answer(1, 'RED: 1 test cannot run.')],
    ['FAILED', answer(1)],
    ['FAILED', answer(255, 'Not tested: power')],
    ['FAILED', answer(undefined)],
  ])('for a missing sync is %s: %j', (score, given) => {
    expect(scoreAnswer(given, gapOf('power'))).toBe(score);
    expect(isRight(scoreAnswer(given, gapOf('power')))).toBe(score === score.toLowerCase());
  });

  test.each([
    ['cleared', answer(0, 'VALID: it held.')],
    ['undecided', answer(2, 'UNKNOWN: too little happened.')],
    ['ACCUSED', answer(1, 'INVALID: Lost write.')],
    ['FAILED', answer(254, 'The fault power needs the simulator.')],
  ])('for a correct store is %s', (score, given) => {
    expect(scoreAnswer(given, gapOf('none'))).toBe(score);
    expect(isRight(scoreAnswer(given, null))).toBe(score === score.toLowerCase());
  });
});

describe('a gap', () => {
  test.each([
    ['no-failover', 'A failover within 15 s.', 'Other faults: stop, restart.'],
    ['kill', 'Writes outlast a kill.', 'Other faults: kill:vanish, kill move.'],
    ['kill-all', 'Writes outlast a kill of all nodes.', 'A kill. To try all races, add --races all.'],
    ['partition', 'Not drawn: partition isolate.', 'Not drawn: partition bridge, partition clients.'],
    ['delay', 'Other faults: delay, crash.', 'Not drawn: link delay.'],
    ['duplicates', 'A request that is sent again takes effect once.', 'Not drawn: link duplicate.'],
  ])('of %s is named by "%s", and not by "%s"', (name, naming, other) => {
    expect(scoreAnswer(passWithout(naming), gapOf(name))).toBe('named');
    expect(scoreAnswer(passWithout(other), gapOf(name))).toBe('SILENT PASS');
  });

  test('is never named by vague words', () => {
    const vague = passWithout('Some promises, and 3 other faults. The page has the rest.', 'Races between threads.');
    expect(stores.filter(({ gap }) => scoreAnswer(vague, gap) === 'named')).toEqual([]);
  });
});
