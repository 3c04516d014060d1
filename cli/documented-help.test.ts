import { join } from 'node:path';
import { expect, test } from 'vitest';
import { allHelps } from './testing/all-helps.ts';
import { commandsPage, protocolCommandsPage } from './testing/commands-page.ts';

const all = await allHelps(100);

test.each([
  { page: 'docs/reference/commands.md', textOf: commandsPage },
  { page: 'docs/contributing/protocol-commands.md', textOf: protocolCommandsPage },
])('$page is what the help says; "npm run docs:generate" writes it', async ({ page, textOf }) => {
  await expect(textOf(all)).toMatchFileSnapshot(
    join(import.meta.dirname, '..', page),
    'the page is stale; run "npm run docs:generate"',
  );
});

test('an option is described again only if its description differs', () => {
  const page = commandsPage([
    { name: 'a', full: 'Options:\n  --seed <n>  the first\n              seed\n  --json      one line\n\n' },
    { name: 'b', full: 'Seeds:\n  --seed <n>  the first seed\n\nOutput:\n  --json  many lines\n' },
  ]);
  const second = page.slice(page.indexOf('## b'));
  expect(second).toContain('--json  many lines\n```\n\nIt also takes `--seed` as [`a`](#a) does.');
  expect(second).not.toMatch(/Seeds:|the first/);
});
