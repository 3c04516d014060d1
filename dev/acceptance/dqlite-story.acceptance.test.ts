import { cpSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from 'vitest';
import type { Printout } from '../../cli/testing/documented-renewal.ts';
import { expectSample, renewSamples } from '../../cli/testing/documented-samples.ts';
import { documentedSteps } from '../../cli/testing/documented-steps.ts';
import { observe, test } from './testing/acceptance-test.ts';
import { projectDirectory } from './testing/shell.ts';

const page = 'docs/dqlite-story.md';
const example = 'examples/dqlite';
const ballotproof = `"${process.execPath}" "${join(projectDirectory, 'bin/ballotproof.mjs')}"`;

// It needs the packages that `make packages` installs.
test('the commands of the story find the bug of dqlite, explain it, and confirm the patch', async ({ shell }) => {
  for (const file of ['Makefile', 'truncation.patch', '../findings/dqlite-truncation.yaml'])
    cpSync(join(projectDirectory, example, file), join(shell.directory, example, file));
  const steps = documentedSteps(page, readFileSync(join(projectDirectory, page), 'utf8'));
  const scripts = steps.filter((step) => step.kind === 'script');
  expect(scripts.at(-1)?.commands.at(-1)?.command).toMatch(/^npx ballotproof retest /);

  // Each command gets a new shell, which first repeats these.
  const settings: string[] = [];
  const printouts: Printout[] = [];
  for (const script of scripts) {
    let printed = '';
    for (const { command, status } of script.commands) {
      if (/^(?:cd|export) /.test(command)) {
        settings.push(command);
        continue;
      }
      const lines = [...settings, command.replace(/^npx ballotproof/, ballotproof)].join('\n');
      const ended = await shell.run(['sh', '-ec', `exec 2>&1\n${lines}`], { cwd: shell.directory });
      observe(ended.stdout);
      expect(ended.status, command).toBe(status);
      printed += `${ended.stdout}\n`;
    }
    expectSample({ script, printed }, expect);
    printouts.push({ script, printed });
  }
  renewSamples(page, printouts);
});
