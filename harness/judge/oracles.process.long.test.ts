import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { shellQuoted } from '#foundation';
import { testFolder } from '#foundation/testing';
import { failedCheck } from '#harness/report/testing';
import { executeRun } from '#harness/run/testing';
import { planRuns } from '../../cli/run.ts';
import type { Judgement } from './judge-run.ts';

const never = new AbortController().signal;
const program = [process.execPath, join(import.meta.dirname, 'testing/telling-store.mjs')].map(shellQuoted).join(' ');
const register = { read: 'GET /kv/{key}', write: 'PUT /kv/{key} {value}', revision: 'header Revision' };

async function judged(habit: string, keys: object = {}): Promise<Judgement> {
  const store = testFolder('ballotproof-oracles-');
  const system = join(store, 'store.json');
  const definition = {
    process: `exec ${program} {node} {port} {data} ${shellQuoted(store)} ${habit}`,
    nodes: 2,
    register,
    leader: 'GET /status -> leads',
    term: 'term',
    digest: { request: 'GET /dump', applied: 'applied', hash: 'hash' },
    localRead: 'GET /local/{key}',
    agreeSeconds: 0.01,
  };
  writeFileSync(system, JSON.stringify({ ...definition, ...keys }));
  const options = { environment: 'process', seed: '1', timeLimit: '2', nemesisInterval: '2', rate: '50' };
  const [planned] = await planRuns('register', { ...options, system, nemesis: 'kill@n2', store, testCount: '1' });
  if (planned === undefined) throw new Error('nothing was planned');
  return (await executeRun(planned, { store, stop: never, abandon: never })).judgement;
}

function kindsOf({ facts }: Judgement): readonly string[] {
  return facts.verdicts.map(({ checker, verdict }) => `${checker} ${verdict.kind}`);
}

const others = ['one leader a term', 'replica hashes', 'revisions', 'local reads'];

test('each oracle accepts a correct store', async () => {
  const checkers = ['linearizability', 'assertions', 'leader', ...others];
  expect(kindsOf(await judged('correct'))).toEqual(checkers.map((checker) => `${checker} valid`));
});

test('each oracle convicts a store whose clients see nothing wrong', async () => {
  const judgement = await judged('broken');
  expect(kindsOf(judgement)).toEqual([
    'linearizability valid',
    'assertion [has data] invalid',
    'leader unknown',
    ...others.map((checker) => `${checker} invalid`),
  ]);
  expect([judgement.verdict, failedCheck(judgement)]).toEqual(['invalid', 'assertion [has data]']);
  // n2 has truncated its file at its second start.
  expect(judgement.findings[0]?.sentence).toContain('"has data" was false on n1, n2, at store.go:7.');
});

test.for([
  [{ agreeSeconds: undefined }, /"localRead" needs the time/],
  [{ leader: undefined }, /"term" is a part of the response to "leader"/],
  [{ term: 'a b' }, /"a b" is not a part of a response/],
  [{ register: { ...register, revision: 'header Other' } }, /no response had a whole number in this part/],
  [{ digest: { request: 'GET /dump', applied: 'index', hash: 'hash' } }, /"digest" failed at n1: "applied" is null/],
] as const)('a definition with %j is refused', async ([keys, message]) => {
  await expect(judged('correct', keys)).rejects.toThrow(message);
});
