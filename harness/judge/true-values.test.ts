import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import type { Op } from '#checker';
import { opHider } from '#harness/stored';
import { hiddenFinalCheck } from './hidden-final-check.ts';
import { judgeFinalCheck } from './judge-final-check.ts';
import { type ClientsJudgement, judgeTrueValues, TrueValues } from './true-values.ts';

const secrets = { KEY: 'overdrawn' };
const read: Op = { index: 0, process: 0, type: 'ok', f: 'read', value: 'overdrawn', timeNs: 0 };

function recorded() {
  const files = { directory: mkdtempSync(join(tmpdir(), 'true-values-')) };
  onTestFinished(() => rmSync(files.directory, { recursive: true }));
  const truth = new TrueValues(files, secrets);
  truth.take(read);
  return { truth, stored: { files, model: 'own', ops: [opHider(secrets)(read)] } };
}

const forbids =
  (word: string) =>
  async ([op]: readonly Op[]): Promise<ClientsJudgement> => ({
    clientsView: {
      kind: op?.value === word ? 'invalid' : 'valid',
      model: 'own',
      evidence: [`it is ${String(op?.value)}`],
    },
    selfTests: [],
  });

test.each([
  ['overdrawn', 'invalid'],
  ['[KEY]', 'valid'],
])('a check that forbids %s says %s, now and later', async (word, kind) => {
  const { truth, stored } = recorded();
  const first = await judgeTrueValues(forbids(word), { ...stored, truth });
  expect(first).toMatchObject({ clientsView: { kind, evidence: ['it is [KEY]'] }, note: expect.any(String) });
  expect(await judgeTrueValues(forbids(word), stored)).toEqual(first);
});

test('a history can be checked again if hiding made no difference, but not if it was never judged', async () => {
  const { truth, stored } = recorded();
  expect((await judgeTrueValues(forbids('[KEY]'), stored)).clientsView.kind).toBe('unknown');
  await judgeTrueValues(forbids('closed'), { ...stored, truth });
  expect((await judgeTrueValues(forbids('[KEY]'), stored)).clientsView.kind).toBe('invalid');
});

test('the output of eventually is judged before it is hidden', () => {
  const run = { ops: [], nodes: [] };
  const last = { exit: { code: 0 }, stdout: 'op 123: lost\n', stderr: '' };
  const seen = { attempts: 1, waitedMs: 0, last, output: 'check.log', test: { first: null, isSingleUse: true } };
  const stored = hiddenFinalCheck(seen, run, { PIN: '123' });
  expect(JSON.stringify(stored)).not.toContain('123');
  expect(judgeFinalCheck(stored, run)).toMatchObject([{ verdict: { kind: 'unknown' } }]);
});
