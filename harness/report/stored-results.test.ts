import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { assertionFails } from '#checker';
import { type RunFiles, runFiles } from '#harness/stored';
import { equalNodes } from '#nemesis';
import { hasResults, partialResults, readResults, resultsPath, storedResults, writeResults } from './stored-results.ts';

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

test('an old run has equal nodes and no proofs, and lists no violations', () => {
  const { plan, proved, symptoms } = readResults(stored(old));
  expect(plan).toMatchObject({ ...equalNodes(['n1']), schedule: { kind: 'windows', steps: [] } });
  expect([proved, symptoms]).toEqual([[], undefined]);
});

test('old results that are written again give the same results', () => {
  const [files, copy] = [stored(old), stored()];
  writeResults(copy, storedResults(files));
  expect(readResults(copy)).toEqual(readResults(files));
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
