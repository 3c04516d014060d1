import { mkdirSync, realpathSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import type { DefinedRunPlan } from '#definitions';
import { testFolder } from '#foundation/testing';
import { likelyCombinations } from '#harness/search';
import { baselineSystem } from './baseline-system.ts';
import { loadSystem } from './load-system.ts';

const register = 'register: { read: "GET /{key}", write: "PUT /{key} {value}" }';

/** The tested program is `kv`. The folder of the baseline has a link to it, a copy of it, and another build. */
async function compared(testedKeys: string, baselineKeys: string) {
  const folder = realpathSync(testFolder('ballotproof-baseline-'));
  mkdirSync(join(folder, 'main'));
  const [tested, source] = [join(folder, 'kv.yaml'), join(folder, 'main/kv.yaml')];
  for (const [path, text] of Object.entries({ kv: 'new', 'main/copy': 'new', 'main/old': 'old' }))
    writeFileSync(join(folder, path), text);
  symlinkSync('../kv', join(folder, 'main/link'));
  writeFileSync(tested, `nodes: 1\n${testedKeys}\n`);
  writeFileSync(source, `nodes: 1\n${baselineKeys}\n`);
  const combinations = likelyCombinations(await loadSystem(tested), { environment: 'sim' });
  return { folder, plan: combinations.plan(combinations.draw(1)), baseline: await baselineSystem(source, tested, []) };
}

test.each([
  ['exec ../kv {port} {mode}', 'fast', 'kv'],
  ['./link {port} {mode}', 'fast', 'kv'],
  ['cd .. && exec ./kv {port} {mode}', 'fast', 'kv'],
  ['exec ./copy {port} {mode}', 'fast', 'main/copy'],
  ['exec ./old {port} {mode}', 'fast', null],
  ['exec ../kv {port} {mode}', 'safe', null],
  ['exec ../kv {port} {mode} --legacy', 'fast', null],
])('the baseline "%s" with the mode %s starts like the tested build, from %s', async (command, mode, file) => {
  const { folder, plan, baseline } = await compared(
    `process: exec ./kv {port} {mode}\nsettings: { mode: fast }\n${register}`,
    `process: ${command}\nsettings: { mode: ${mode} }\n${register}`,
  );
  expect(baseline.sharedLaunch(plan)?.baseline ?? null).toEqual(file && [join(folder, file)]);
});

test('the baseline gets the operations and the checks of the tested definition, and none of its own', async () => {
  const checks =
    'operations: { pay: "POST /pay/{unique}" }\neventually: ./check\npromisesRecovery: true\nalarms: [corrupt]';
  const { folder, plan, baseline } = await compared(
    `process: ./kv {port}\n${checks}`,
    `process: ./old {port}\n${register}\nalarms: [slow]\nagreeSeconds: 5`,
  );
  const { system } = (await baseline.open(plan)).plan as DefinedRunPlan;
  expect(system).toEqual({
    ...(plan as DefinedRunPlan).system,
    source: baseline.source,
    checksOf: { source: join(folder, 'kv.yaml'), set: {} },
  });
});
