import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { commandRows, withoutSize } from './command-rows.ts';
import { root } from './workshop.ts';

test('each command has a row, or a reason why it has no size', () => {
  // This page is generated from the help, and another test keeps it up to date.
  const page = readFileSync(join(root, 'docs/reference/commands.md'), 'utf8');
  const commands = Array.from(page.matchAll(/^## (?!ballotproof)(\w+)$/gm), ([, name = '']) => name);
  const measured = new Set(commandRows.map(({ name }) => /^\w+/.exec(name)?.[0] ?? ''));
  expect([...measured, ...Object.keys(withoutSize)].toSorted()).toEqual([...commands, 'library'].toSorted());
});
