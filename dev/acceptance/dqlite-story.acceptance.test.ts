import { cpSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from 'vitest';
import { missingLine } from '../../cli/testing/documented-output.ts';
import { documentedSteps } from '../../cli/testing/documented-steps.ts';
import { observe, longTest as test } from './testing/acceptance-test.ts';
import { projectDirectory } from './testing/shell.ts';

const page = 'docs/dqlite-story.md';
const example = 'examples/dqlite';
const ballotproof = `"${process.execPath}" "${join(projectDirectory, 'bin/ballotproof.mjs')}"`;

// It needs the packages that `make packages` installs.
test('the commands of the story find the bug of dqlite, explain it, and confirm the patch', async ({ shell }) => {
  for (const file of ['Makefile', 'truncation.patch'])
    cpSync(join(projectDirectory, example, file), join(shell.directory, example, file));
  const steps = documentedSteps(page, readFileSync(join(projectDirectory, page), 'utf8'));
  const scripts = steps.filter((step) => step.kind === 'script');
  expect(scripts.at(-1)?.commands.at(-1)?.command).toMatch(/^npx ballotproof retest /);

  // Each command gets a new shell, which first repeats these.
  const settings: string[] = [];
  for (const { place, commands, output } of scripts) {
    let printed = '';
    for (const { command, status } of commands) {
      if (/^(?:cd|export) /.test(command)) {
        settings.push(command);
        continue;
      }
      const script = [...settings, command.replace(/^npx ballotproof/, ballotproof)].join('\n');
      const ended = await shell.run(['sh', '-ec', `exec 2>&1\n${script}`], { cwd: shell.directory });
      observe(ended.stdout);
      expect(ended.status, command).toBe(status);
      printed += `${ended.stdout}\n`;
    }
    expect.soft(missingLine(output ?? '', printed), `${place} shows a line that was not printed`).toBeNull();
  }
});
