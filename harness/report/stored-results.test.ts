import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { assertionFails } from '#checker';
import { type RunFiles, runFiles } from '#harness/stored';
import { equalNodes } from '#nemesis';
import {
  hasResults,
  partialResults,
  readResults,
  resultsAsWritten,
  resultsPath,
  writeResults,
} from './stored-results.ts';

const crash = 'n1 ended by itself (SIGSEGV in put (kv.c:8) < serve)';
const assertion = { checker: 'assertion [has data]', verdict: { kind: 'invalid' } };
const history = { checker: 'linearizability', verdict: { kind: 'invalid' } };
const old = {
  version: 1,
  sentence: crash,
  verdict: 'invalid',
  findings: [],
  plan: { nodes: ['n1'], schedule: [] },
  facts: { verdicts: [history, assertion] },
};

function stored(content?: object | string): RunFiles {
  const files = runFiles(mkdtempSync(join(tmpdir(), 'stored-results-')));
  onTestFinished(() => rmSync(files.directory, { recursive: true }));
  if (content !== undefined)
    writeFileSync(resultsPath(files), typeof content === 'string' ? content : JSON.stringify(content));
  return files;
}

test.each([readResults, partialResults])('%o gives a code to an old assertion, and to no other verdict', (read) => {
  expect(read(stored(old)).facts).toStrictEqual({
    verdicts: [history, { ...assertion, verdict: { kind: 'invalid', code: assertionFails } }],
  });
});

test('an old crash gets its words from its sentence, but no place and no faults', () => {
  const exitWords = { whole: crash, brief: 'n1 crashed with SIGSEGV', frames: 'put (kv.c:8) < serve' };
  const results = readResults(stored({ ...old, symptoms: [{ sentence: crash }] }));
  expect(results.exitWords).toEqual(exitWords);
  expect(results.symptoms).toStrictEqual([{ sentence: crash, exitWords }]);
});

test('an old run has equal nodes and no proofs, and its violations stay unknown', () => {
  const { plan, proved, symptoms } = readResults(stored(old));
  expect([plan, proved, symptoms]).toEqual([
    { ...equalNodes(['n1']), schedule: { kind: 'windows', steps: [] } },
    [],
    undefined,
  ]);
});

test('the upgrade replaces no value that the file has', () => {
  const whole = {
    ...old,
    exitWords: { whole: 'a', brief: 'b', frames: 'c' },
    proved: ['fault:kill'],
    plan: { nodes: ['n1'], schedule: [], roles: [{ name: 'db', nodes: ['n1'] }] },
    facts: { verdicts: [{ ...assertion, verdict: { kind: 'invalid', code: 'own' } }] },
  };
  expect(readResults(stored(whole))).toStrictEqual({
    ...whole,
    plan: { ...whole.plan, schedule: { kind: 'windows', steps: [] } },
  });
});

test('old results that are written again keep their bytes', () => {
  const text = `${JSON.stringify(old, null, 2)}\n`;
  const copy = stored();
  writeResults(copy, resultsAsWritten(stored(text)));
  expect(readFileSync(join(copy.directory, 'results.json'), 'utf8')).toBe(text);
});

test.each([undefined, 'null', '{}', '{"plan":{},"facts":{}}'])('a run whose file is %s has no verdict', (text) => {
  const files = stored(text);
  expect(hasResults(files)).toBe(text !== undefined);
  expect(partialResults(files).verdict).toBeUndefined();
  expect(() => readResults(files)).toThrow('has no verdict yet; run "ballotproof check');
});

test.each([readResults, partialResults])('%o refuses a torn file', (read) => {
  expect(() => read(stored('{"version":'))).toThrow('results.json is not JSON');
});
