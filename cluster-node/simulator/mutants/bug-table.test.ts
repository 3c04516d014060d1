import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { bugTable } from './testing/bug-table.ts';

test('docs/paxos/protocol-bugs.md contains the current table of bugs', () => {
  const page = readFileSync(join(import.meta.dirname, '../../../docs/paxos/protocol-bugs.md'), 'utf8');
  // To update the page, paste the expected text.
  expect(page).toContain(`\n\n${bugTable()}\n\n`);
});
