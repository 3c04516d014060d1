import { expect, test } from 'vitest';
import { oneScreen, unwrapped } from '#foundation';
import type { RunFacts } from '#harness/judge';
import { expectOneScreen } from '../../cli/testing/screen-limits.ts';
import { factsOfAGoodRun } from '../judge/testing/facts-of-a-good-run.ts';
import { runAnswer } from './run-answer.ts';
import { summarizedRun } from './testing/summarized-run.ts';

function screen(...run: Parameters<typeof summarizedRun>): string {
  const { judgement, parts } = summarizedRun(...run);
  const text = oneScreen(runAnswer(judgement, parts));
  expectOneScreen(text);
  return unwrapped(text);
}

const numbered = (count: number, words: string): string[] =>
  Array.from({ length: count }, (_, at) => `${words} ${at}.`);
const simulation = { hash: 'h', calls: 1, packets: 1 };

function crashOf(node: string, name: string): RunFacts['unexpectedExits'][number] {
  const inner = `example::storage::persistence::Journal::${name}`;
  const message = `terminate called after throwing an instance of 'std::runtime_error' what(): void ${inner}(const Index&) [with Index = std::map<int, int>]: record has only 32 bytes`;
  const frames = ['example::storage::die', inner, 'main'].map((one, at) => ({
    name: one,
    file: 'kv.cc',
    line: at + 1,
  }));
  const crash = { signal: 'SIGABRT', frames, message };
  return { node, atNs: 2e9, exit: { signal: 'SIGABRT' }, status: 'was ended by SIGABRT', logTail: message, crash };
}

test('a pass says what was tested, and keeps all its limits however much was checked', () => {
  const system = {
    ...factsOfAGoodRun().system,
    evidence: numbered(30, 'Fact'),
    notJudged: numbered(3, 'Not checked:'),
  };
  const text = screen({ system, simulation });
  expect(text).toMatch(/^VALID: .*\n\nTested: +register with .*\n.* succeeded .*\n +Faults that took effect: 1 of 1/);
  expect(text).toMatch(/\(and \d+ more\)\nNot tested: [^]*races \(one thread[^]*Not checked: 2\.\n/);
  expect(text).toMatch(/^Files: \/runs\/7\nReproduce: npx ballotproof run register .*\n$/m);
});

test('a crash is told once: its message first, and then its place in the code', () => {
  const text = screen({ isExitViolation: true, unexpectedExits: [crashOf('n1', 'replay')], simulation });
  expect(text).toMatch(/^INVALID: n1 crashed with SIGABRT: std::runtime_error: record has only 32 bytes\n/);
  expect(text).toMatch(/^Code: +Journal::replay \(kv.cc:2\), called by main \(kv.cc:3\)$/m);
  expect(text.match(/32 bytes/g)).toHaveLength(1);
  expect(text).toMatch(/^Find the steps: npx ballotproof shrink \/runs\/7\nAfter a fix: npx ballotproof retest /m);
});

test('further crashes are listed, and the built-in node on real nodes gets a replay but no retest', () => {
  const text = screen({ isExitViolation: true, unexpectedExits: [crashOf('n1', 'replay'), crashOf('n2', 'compact')] });
  expect(text).toMatch(/^Crashes: +n2 at 2.00 s: SIGABRT, in .*Journal::compact /m);
  expect(text).toContain('\nReproduce: npx ballotproof replay /runs/7\n');
  expect(text).not.toContain('retest');
});

test('each check that objects is named before the second objection of any', () => {
  const verdicts = ['linearizability', 'agreement', 'succession'].map((checker) => ({
    checker,
    verdict: { kind: 'invalid', evidence: numbered(9, 'Wrong'), anomaly: 'Stale read.' } as const,
  }));
  expect(screen({ verdicts })).toMatch(/^Details: +linearizability: .*\n +agreement: .*\n +succession: .*24 more\)$/m);
});

test('an unknown run says what is missing, and offers no fix', () => {
  const text = screen({ final: null, isInterrupted: true });
  expect(text).toMatch(/^UNKNOWN: the run ended before[^]*seed 7 \(interrupted: partial run checked\)/);
  expect(text).not.toMatch(/shrink|retest/);
});

test('a very long command is replaced by a replay', () => {
  const nemesis = Array.from({ length: 100 }, () => 'kill').join();
  expect(screen({}, { nemesis, timeLimit: '1000' })).toMatch(/^Reproduce: npx ballotproof replay \/runs\/7$/m);
});

test('many notes of one rule hide no other note, and cut no limit', () => {
  const notJudged = [`${'A long limit. '.repeat(12)}The end.`];
  const { judgement, parts } = summarizedRun({ simulation, system: { ...factsOfAGoodRun().system, notJudged } });
  const note = (row: string, sentence: string) => ({ row, verdict: 'valid' as const, exitStatus: 0, sentence });
  const findings = [
    ...numbered(30, 'It does not count: window').map((sentence) => note('idle', sentence)),
    note('quiet', 'The role worker did nothing.'),
  ];
  const text = unwrapped(oneScreen(runAnswer({ ...judgement, findings }, parts)));
  expect(text).toMatch(/The end\.\n[^]*The role worker did nothing/);
});

test('a stuck run on an overloaded machine is not told to promise recovery', () => {
  const { judgement, parts } = summarizedRun();
  const sentence = 'the cluster took no write for 20 s after all faults had ended';
  const doubt = 'Despite "promisesRecovery", this is no proof, because this machine may have been overloaded';
  const findings = [{ row: 'no write', verdict: 'unknown' as const, exitStatus: 2, sentence: `${sentence}. ${doubt}` }];
  const answer = runAnswer(
    { ...judgement, verdict: 'unknown', findings },
    { ...parts, cause: { ...parts.cause, sentence, reasonId: 'maybeOverloaded' } },
  );
  expect(oneScreen(answer)).toMatch(/^To do: +Run it again on a quiet machine/m);
});
