import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { faultTables } from './testing/fault-tables.ts';

const page = join(import.meta.dirname, '../docs/reference/faults.md');
const generated = /(?<=<!-- generated: faults -->\n).*?(?=<!-- end of generated -->)/s;

test('the tables of docs/reference/faults.md are what the code gives; "npm run docs:generate" writes them', async () => {
  const text = readFileSync(page, 'utf8');
  expect(text).toMatch(generated);
  const tables = await faultTables();
  await expect(text.replace(generated, () => `\n${tables}\n\n`)).toMatchFileSnapshot(page);
});
