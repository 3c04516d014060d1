import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { parseScenario } from './parse-scenario.ts';
import { runScenario } from './run-scenario.ts';

const directory = join(import.meta.dirname, '../../../testdata/repaired');

// The correct protocol once failed in each of these scenarios. Random scenarios rarely reach these states.
test.each(readdirSync(directory))('%s passes', (name) => {
  const scenario = parseScenario(JSON.parse(readFileSync(join(directory, name), 'utf8')));
  const { violation, operations } = runScenario(scenario);
  expect(violation).toBeNull();
  expect(operations.ok).toBe(scenario.operations.length);
});
