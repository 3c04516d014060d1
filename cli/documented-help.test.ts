import { join } from 'node:path';
import { expect, test } from 'vitest';
import { allHelps, type Helps } from './testing/all-helps.ts';

const all = await allHelps(100);

test('docs/reference/commands.md is what the help says; "npm run docs:commands" writes it', async () => {
  await expect(commandsPage(all)).toMatchFileSnapshot(
    join(import.meta.dirname, '../docs/reference/commands.md'),
    'the page is stale; run "npm run docs:commands"',
  );
});

function commandsPage(helps: readonly Helps[]): string {
  const shown = helps.filter(({ name }) => name !== 'help');
  const rows = shown
    .filter(({ name }) => name !== '')
    .map(
      ({ name, command }) =>
        `| [\`${name}\`](#${name.replaceAll(' ', '-')}) | ${command.summary() || command.description()} |`,
    );
  const sections = shown.map(({ name, full }) => `## ${name || 'ballotproof'}\n\n\`\`\`text\n${full}\`\`\`\n`);
  return `# Commands and options

<!-- "npm run docs:commands" writes this page from the help texts. Do not edit it. -->

This page has the full help of every command. \`npx ballotproof run --help-all\` prints the same text for \`run\`, and \`--help\` prints only the
usual options. The options that all commands share are under [\`ballotproof\`](#ballotproof).

| command | what it does |
| --- | --- |
${rows.join('\n')}

${sections.join('\n')}`;
}
