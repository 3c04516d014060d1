import { existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join, resolve } from 'node:path';
import { execa, execaSync } from 'execa';
import { type TestContext, test, vi } from 'vitest';
import { engineOrThrow } from '#harness/cluster';
import { baseImages, findCompose, imageId } from '#harness/cluster/testing';
import { makeFreshCheckout } from './documented-checkout.ts';
import { makeExampleProject, manual } from './documented-definitions.ts';
import type { Printout } from './documented-renewal.ts';
import { expectSample, renewal, renewSamples } from './documented-samples.ts';
import { needsDocker, stepsToRun } from './documented-shares.ts';
import type { Script, ShownCommand, Step } from './documented-steps.ts';
import { lacks } from './lacks.ts';
import { asNobody, nobody } from './laptop-user.ts';

const root = join(import.meta.dirname, '../..');
const shorter = '--time-limit 9 --nemesis-interval 3 --rate 100 --seed 1';
const verdicts = ['VALID', 'INVALID', 'UNKNOWN'];
const projectSuffix = `-test-${process.pid}`;

/** They run before and around this test, and would replace its packages. The acceptance case `fresh-machine` runs both in a clone. */
const runByCi = ['npm ci', 'npm test'];

/**
 * One test for each page, which follows it in a shell; `atOnce` of them run side by side. On `repeatedPages`, the `Reproduce:` line of each run
 * of a definition has to repeat the plan and the verdict. So does that of the built-in node in each of `environments`.
 */
export function documentedRuns(
  pages: readonly string[],
  {
    atOnce = 1,
    repeatedPages = [],
    environments = [],
  }: Readonly<{ atOnce?: number; repeatedPages?: readonly string[]; environments?: readonly string[] }> = {},
): void {
  vi.setConfig({ maxConcurrency: atOnce });

  test.concurrent.for(pages)('the commands of %s work as shown', async (page, context) => {
    const content = manual.get(page) ?? '';
    const steps = stepsToRun(page, renewal === 'all' ? content.replaceAll('<!-- not run:', '<!--') : content);
    context.expect(steps, 'the page has commands to run').not.toEqual([]);
    const { printouts } = await expectSteps(steps, context, {
      isRepeated: repeatedPages.includes(page),
      isLiteral: page === 'README.md',
    });
    renewSamples(
      page,
      printouts.filter(({ script }) => !script.isNotRun),
    );
  });

  test.concurrent.for(environments)('the built-in node repeats a run on %s', async (environment, context) => {
    context.skip(lacks('docker') && environment === 'docker', 'docker');
    const options = '--nodes 3 --nemesis kill --time-limit 8 --nemesis-interval 4 --seed 7';
    const command = `npx ballotproof run register --environment ${environment} ${options}`;
    await expectRun({ command, status: 0 }, newTerminal(context, {}), true);
  });
}

/** The shell of a reader. `home` stands for `~`, and `exports` has the `export` commands so far. `isNobody`: root lets that user type. */
type Terminal = { cwd: string; exports: string } & Readonly<{
  home: string;
  isLiteral: boolean;
  isNobody: boolean;
  commandMinutes: number;
  context: TestContext;
}>;

type Reading = Readonly<{ isRepeated?: boolean; isLiteral?: boolean; commandMinutes?: number }>;

/**
 * Takes the steps in a fresh copy of `examples/systems`. A wrong exit status ends the test; each wrong sample output is reported. If the machine
 * cannot run a script, the test takes the other steps and then counts as skipped. Returns the last directory, and all that was printed.
 *
 * With `isLiteral`, a user without root begins in the root of a fresh checkout instead, replaces no file, and changes no command.
 */
export async function expectSteps(
  steps: readonly Step[],
  context: TestContext,
  reading: Reading = {},
): Promise<Readonly<{ cwd: string; printed: string; printouts: readonly Printout[] }>> {
  const { isRepeated = false, isLiteral = false } = reading;
  const terminal = newTerminal(context, reading);
  const printouts: Printout[] = [];
  let skipped: string | null = null;
  let missing: string | null = null;
  for (const step of steps) {
    if (step.kind === 'file') {
      const path = resolve(terminal.cwd, step.name.replace(/^~/, terminal.home));
      if (isLiteral && existsSync(path)) continue;
      mkdirSync(dirname(path), { recursive: true });
      writeFileSync(path, withOwnProjectName(step.text));
      continue;
    }
    const readsLastRun = step.commands.some(({ command }) => command.includes(' store/'));
    missing = missingFor(step) ?? (readsLastRun ? missing : null);
    if (renewal !== null && missing !== null) throw new Error(`${step.place} cannot be renewed without ${missing}.`);
    skipped ??= missing;
    if (missing === null) printouts.push(await expectScript(step, terminal, isRepeated));
  }
  context.skip(skipped !== null && (context.task.result?.errors ?? []).length === 0, skipped ?? '');
  return { cwd: terminal.cwd, printed: printouts.map(({ printed }) => printed).join(''), printouts };
}

function newTerminal(context: TestContext, { isLiteral = false, commandMinutes = 9 }: Reading): Terminal {
  const home = mkdtempSync(join(tmpdir(), 'ballotproof-manual-'));
  context.onTestFinished(() => rmSync(home, { recursive: true, force: true }));
  const cwd = join(home, 'project');
  const isNobody = isLiteral && process.getuid?.() === 0;
  const terminal = { cwd, home, isLiteral, isNobody, commandMinutes: renewal === null ? commandMinutes : 60, context };
  if (isLiteral) {
    makeFreshCheckout(cwd);
    if (isNobody) execaSync('chown', ['--recursive', `${nobody}:${nobody}`, home]);
    // npx leaves a link to each checkout in its cache.
    return { ...terminal, exports: `export npm_config_cache=${home}/.npm\n` };
  }
  makeExampleProject(cwd);
  for (const name of ['examples', 'testdata']) symlinkSync(join(root, name), join(cwd, name));
  return { ...terminal, exports: '' };
}

/** A need of the script that this machine lacks; null: it can run the script. */
function missingFor(script: Script): string | null {
  const text = script.commands.map(({ command }) => command).join('\n');
  const isSimulated = text.includes('--environment sim');
  const needs = [
    ...(needsDocker(script) ? ['docker'] : []),
    ...(text.match(/(?<=--system )(?:etcd|redis|zookeeper|nats)\b|^cc\b/gm) ?? []),
    ...(/python3|--system \S*\//.test(text) ? ['python3'] : []),
    ...(text.includes('payouts.yaml') ? ['postgresql', 'simulator'] : []),
    ...(text.includes('short-night.yaml') ? ['python3', 'simulator'] : []),
    ...(isSimulated && text.includes('--system') ? ['simulator'] : []),
    ...(!isSimulated && text.includes('+power') ? ['disks', 'tracing'] : []),
  ];
  return needs.find(lacks) ?? null;
}

async function expectScript(script: Script, terminal: Terminal, isRepeated: boolean): Promise<Printout> {
  let printed = '';
  for (const { command: shown, status } of script.commands) {
    const command = withOwnProjectName(shown).replaceAll(' ~', ` ${terminal.home}`);
    if (script.definition !== null && command.startsWith('npx ballotproof run ')) {
      // An exact run and a failure both depend on the options that the page gives.
      const keepsOptions = (command.includes('--environment sim') || status === 1) && command.includes('--seed ');
      const run = terminal.isLiteral || keepsOptions || renewal !== null ? command : `${command} ${shorter}`;
      printed += await expectRun({ command: run, status }, terminal, isRepeated);
    } else if (command.startsWith('cd ')) changeDirectory(command.slice('cd '.length), terminal);
    else if (command.startsWith('export ')) terminal.exports += `${command}\n`;
    else if (!runByCi.includes(command)) {
      printed += await expectStatus({ command: await adapted(command, terminal), status }, terminal);
    }
  }
  // The names that only this test uses belong in no sample.
  const printout = { script, printed: printed.replaceAll(projectSuffix, '').replaceAll(terminal.home, '…') };
  if (!script.isNotRun && !script.isVarying) expectSample(printout, terminal.context.expect);
  return printout;
}

/** The example project stands for `examples/systems` already, and no test may write into the checkout. */
function changeDirectory(path: string, terminal: Terminal): void {
  if (terminal.isLiteral || !/^examples\/systems\/?$/.test(path)) terminal.cwd = resolve(terminal.cwd, path);
  terminal.context.expect(existsSync(terminal.cwd), `cd ${path}`).toBe(true);
}

/** Somebody who has followed the manual on this machine keeps their containers. */
function withOwnProjectName(text: string): string {
  return text.replaceAll(/(--project-name |compose -p |compose\.project=)([\w-]+)/g, `$1$2${projectSuffix}`);
}

/**
 * Commands of npm are meant for the checkout. One worker saves CPU time, because it starts no runs in advance. With other
 * tests beside it, `shrink` needs more time than a page gives it.
 */
async function adapted(command: string, terminal: Terminal): Promise<string> {
  if (terminal.isLiteral) return command;
  if (command.startsWith('docker compose ')) return withInstalledCompose(command, terminal);
  return command
    .replace(/^npm run /, `npm --prefix ${root} run `)
    .replace(/^(npm install .*) \.$/, `$1 ${root}`)
    .replace(/^(npx ballotproof shrink .*--time-limit) \S+/, '$1 8m')
    .replace(/^npx ballotproof shrink store\/(?!.*(?:--time-limit|[|>])).*/, '$& --time-limit 20m')
    .replace(/^npx ballotproof hunt .*--system(?!.*(?:--workers|[|>])).*/, '$& --workers 1');
}

async function withInstalledCompose(command: string, terminal: Terminal): Promise<string> {
  const found = await findCompose();
  const installed = found === null ? command : command.replace('docker compose', [found.file, ...found.args].join(' '));
  const compose = /^(.*) up\b/.exec(installed)?.[1];
  if (compose !== undefined) {
    terminal.context.onTestFinished(async () => void (await shell(`${compose} down --rmi local --volumes`, terminal)));
  }
  return installed;
}

/** The tutorial makes a commit, which must not depend on the settings of this machine. */
const gitUser = {
  GIT_CONFIG_GLOBAL: '/dev/null',
  GIT_AUTHOR_NAME: 'Reader',
  GIT_COMMITTER_NAME: 'Reader',
  EMAIL: 'reader@example.com',
};

async function expectRun(run: ShownCommand, terminal: Terminal, isRepeated: boolean): Promise<string> {
  const { expect } = terminal.context;
  const plan = (): unknown => JSON.parse(readFileSync(join(terminal.cwd, 'store/latest/plan.json'), 'utf8'));
  const printed = await expectStatus(run, terminal);
  expect(/^[A-Z]+(?=: )/m.exec(printed)?.[0], `${printed}\n${run.command}`).toBe(verdicts[run.status]);
  const command = /^Reproduce: (.*)$/m.exec(printed)?.[1] ?? '';
  expect(command, `no Reproduce line:\n${printed}`).not.toBe('');
  if (isRepeated) {
    const first = plan();
    await expectRun({ ...run, command }, terminal, false);
    expect(plan()).toEqual(first);
  }
  return printed;
}

async function expectStatus({ command, status }: ShownCommand, terminal: Terminal): Promise<string> {
  const { exitCode, printed } = await shell(command, terminal);
  terminal.context.expect(exitCode, `the exit status of ${command}\n${printed}`).toBe(status);
  return printed;
}

/** The example's Compose file builds on this image, so that no registry is needed. */
async function localBase(): Promise<Readonly<Record<string, string>>> {
  const hasBase = !lacks('docker') && (await imageId((await engineOrThrow()).docker, baseImages.own)) !== null;
  return hasBase ? { BASE: baseImages.own } : {};
}

/** Both streams share one pipe, which keeps their order. `exec` lets the timeout end the program rather than its shell. */
async function shell(
  command: string,
  { cwd, exports, home, isNobody, commandMinutes }: Terminal,
): Promise<Readonly<{ exitCode: number | undefined; printed: string }>> {
  const [file, ...args] = [...(isNobody ? asNobody() : []), 'sh', '-c', `exec 2>&1\n${exports}exec env ${command}`];
  const ofNobody = { HOME: home, PATH: '/usr/local/bin:/usr/bin:/bin' };
  const offline = { npm_config_yes: 'false', npm_config_offline: 'true' }; // npm and npx download nothing
  const { exitCode, stdout } = await execa(file, args, {
    cwd,
    env: { ...(await localBase()), ...gitUser, ...offline, ...(isNobody && ofNobody) },
    extendEnv: !isNobody,
    stdin: 'ignore',
    timeout: commandMinutes * 60_000,
    reject: false,
  });
  return { exitCode, printed: `${stdout}\n` };
}
