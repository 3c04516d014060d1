import { mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { execa } from 'execa';
import { expect, onTestFinished, test } from 'vitest';
import { isSupervisorAbsent } from '../harness/environments/simulated/testing/simulate.ts';
import { documentedDefinitions, makeExampleProject, manual } from './testing/documented-definitions.ts';

const root = join(import.meta.dirname, '..');
const commandMs = 540_000;

/** They run before and around this test, and would replace its packages. The acceptance case `fresh-machine` runs both in a clone. */
const runByCi = ['npm ci', 'npm test'];

test('every command of the README works', async () => {
  const project = temporaryFolder();
  makeExampleProject(project);
  symlinkSync(join(root, 'examples'), join(project, 'examples'));
  const page = manual.get('README.md') ?? '';
  // documented-definitions.long.test.ts runs these.
  const ofDefinitions = documentedDefinitions('README.md', page).flatMap(({ commands }) => commands);
  const steps = stepsOf(page).filter((step) => step.kind === 'command');
  expect(steps.map(({ command }) => command)).toContain('npm start');

  for (const step of steps.filter(({ command }) => ![...runByCi, ...ofDefinitions].includes(command))) {
    const shorterStart = `npm start -- --environment sim --time-limit 30 --rate 20 --seed 1 --store ${project}/store`;
    if (step.command === 'npm start') await expectStep({ ...step, command: shorterStart }, root);
    else await expectStep(step, project);
  }
});

test.skipIf(isSupervisorAbsent)('the tutorial finds, shrinks and fixes its bug', { timeout: 900_000 }, async () => {
  const home = temporaryFolder();
  let cwd = root;
  let printed = '';
  for (const step of stepsOf(manual.get('docs/tutorial.md') ?? '')) {
    if (step.kind === 'file') {
      writeFileSync(join(cwd, step.name), step.text);
      continue;
    }
    const command = cheaper(step.command.replaceAll('~', home));
    if (command.startsWith('cd ')) cwd = command.slice('cd '.length);
    else if (!runByCi.includes(command)) printed += await expectStep({ ...step, command }, cwd);
  }
  expect(printed, 'shrink names the fault that is needed').toMatch(/partition.*: needed/);

  const shown =
    /```python\n([^]*?)```/.exec(manual.get('docs/tutorial.md') ?? '')?.[1] ?? expect.fail('no bug is shown');
  expect(readFileSync(join(root, 'examples/systems/cached-kv/server.py'), 'utf8')).toContain(shown);
  expect(readFileSync(join(cwd, 'cached-kv/server.py'), 'utf8')).not.toContain(shown);
});

/**
 * Saves CPU time: one worker starts no runs in advance. With one worker and other tests beside it,
 * `shrink` needs more time than in the tutorial.
 */
function cheaper(command: string): string {
  return command
    .replace(/^(npx ballotproof shrink .*--time-limit) \S+/, '$1 8m')
    .replace(/^npx ballotproof (?:hunt|shrink) .*/, '$& --workers 1');
}

/** `output`: the sample output below the command; empty: there is none. */
type CommandStep = Readonly<{ kind: 'command'; command: string; status: number; output: string }>;
type Step = CommandStep | Readonly<{ kind: 'file'; name: string; text: string }>;

const savedFile = /Save this as\s`(?<name>[^`]+)`[^]*?```yaml\n(?<text>[^]*?)^```$/;
const script = /^```\n(?<lines>[^]*?)^```$(?:\n\n```text\n(?<output>[^]*?)^```$)?/;
const otherBlock = /^```\w+\n[^]*?^```$/;
const inlineCommand = /`(?<inline>(?:npx|npm|ballotproof) [^`]+)`/;

/** The files to save and the commands to run, in the order of a page. Each line of a code block without a language is a command. */
function stepsOf(page: string): readonly Step[] {
  const parts = new RegExp([savedFile, script, otherBlock, inlineCommand].map(({ source }) => source).join('|'), 'gm');
  return Array.from(page.matchAll(parts)).flatMap(({ groups = {} }): readonly Step[] => {
    const { name, text = '', lines, inline, output = '' } = groups;
    if (name !== undefined) return [{ kind: 'file', name, text }];
    const commands = (lines ?? inline)?.trimEnd().split('\n') ?? [];
    return commands.map((line, at) => {
      const [command = '', comment = ''] = line.split(/ +# /);
      const status = comment.includes('INVALID') ? 1 : 0;
      return { kind: 'command', command, status, output: at === commands.length - 1 ? output : '' };
    });
  });
}

/** Numbers depend on the installed programs, so a line of sample output is compared only up to its first number or `…`. */
async function expectStep({ command, status, output }: CommandStep, cwd: string): Promise<string> {
  const { exitCode, all } = await execa('sh', ['-c', `exec ${command}`], {
    cwd,
    env: { npm_config_yes: 'false', npm_config_offline: 'true' }, // npm and npx download nothing
    stdin: 'ignore',
    all: true,
    timeout: commandMs,
    reject: false,
  });
  expect(exitCode, `${command}\n${all}`).toBe(status);
  for (const line of output.split('\n')) expect(all).toContain(line.split(/[\d…]/)[0]);
  return all;
}

function temporaryFolder(): string {
  const folder = mkdtempSync(join(tmpdir(), 'ballotproof-steps-'));
  onTestFinished(() => rmSync(folder, { recursive: true, force: true }));
  return folder;
}
