import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { execa } from 'execa';
import { afterAll, beforeAll, expect, type TestContext, test, vi } from 'vitest';
import { findCompose } from '../../harness/environments/compose/index.ts';
import { imageId } from '../../harness/environments/docker/build-image.ts';
import { engineOrThrow } from '../../harness/environments/docker/engine.ts';
import { baseImages } from '../../harness/environments/docker/node-image.ts';
import { isDockerAbsent } from '../../harness/environments/docker/testing/is-docker-absent.ts';
import { missingTracing } from '../../harness/injectors/calls/index.ts';
import { missingDisks } from '../../harness/injectors/disk/index.ts';
import {
  type DocumentedDefinition,
  documentedDefinitions,
  makeExampleProject,
  manual,
} from './documented-definitions.ts';

const shorter = '--time-limit 9 --nemesis-interval 3 --rate 100 --seed 1';
const exitStatuses: Readonly<Record<string, number>> = { VALID: 0, INVALID: 1, UNKNOWN: 2 };
const commandMs = 240_000;

// documented-steps.long.test.ts runs the tutorial.
const allDefinitions = [...manual]
  .filter(([page]) => page !== 'docs/tutorial.md')
  .flatMap(([page, content]) => documentedDefinitions(page, content))
  .filter(({ isComplete }) => isComplete);

/** Each definition is in one share. The long tests run `first`, and each other share is an acceptance case of the rota. */
type Share = 'first' | 'programs' | 'containers' | 'processes';

function shareOf({ place, text, commands }: DocumentedDefinition): Share {
  if (/^(?:README|docs\/your-own-system)\.md:/.test(place)) return 'first';
  if (/^client: /m.test(text)) return 'programs';
  return commands.every((command) => command.includes('--environment process')) ? 'processes' : 'containers';
}

/** The Compose projects that the commands have started. */
const started: Readonly<{ compose: string; folder: string }>[] = [];

/**
 * Tests that run the commands after each complete definition of `share` (default: all) in a shell. A run has to end with VALID, unless a
 * comment on its line names another verdict. On `repeatedPages`, its `Reproduce:` line has to repeat the plan and the verdict. So does that
 * of the built-in node in each of `environments`.
 */
export function documentedRuns({
  share,
  repeatedPages = [],
  environments = [],
}: Readonly<{ share?: Share; repeatedPages?: readonly string[]; environments?: readonly string[] }>): void {
  const definitions = allDefinitions.filter((definition) => share === undefined || shareOf(definition) === share);

  // Clusters mostly wait, so that three share two cores.
  vi.setConfig({ maxConcurrency: 3 });

  let directory = '';
  beforeAll(() => {
    directory = mkdtempSync(join(tmpdir(), 'ballotproof-manual-'));
  });
  afterAll(async () => {
    for (const { compose, folder } of started) await shell(`${compose} down --rmi local --volumes`, folder);
    rmSync(directory, { recursive: true, force: true });
  });

  const isRepeated = ({ place }: DocumentedDefinition): boolean =>
    repeatedPages.some((page) => place.startsWith(`${page}:`));
  const expectDefinition = (definition: DocumentedDefinition, skip: TestContext['skip']): Promise<void> =>
    expectAsShown(definition, {
      skip,
      directory,
      expectOutcome: isRepeated(definition) ? expectRepeatedRun : expectRun,
    });

  test('there are definitions, and one on a repeated page if there is such a page', () =>
    expect(definitions.some((definition) => repeatedPages.length === 0 || isRepeated(definition))).toBe(true));

  // After a kill all client programs start again at once. Beside other clusters, that takes longer than the time to the next fault.
  const withPrograms = definitions.filter((definition) => shareOf(definition) === 'programs');
  const others = definitions.filter((definition) => !withPrograms.includes(definition));
  test.for(withPrograms)('$place: $file runs as shown', (definition, { skip }) => expectDefinition(definition, skip));
  test.concurrent.for(others)('$place: $file runs as shown', (definition, { skip }) =>
    expectDefinition(definition, skip),
  );

  test.concurrent.for(environments)('the built-in node repeats a run on %s', async (environment, { skip }) => {
    skip(isDockerAbsent && environment === 'docker', 'Docker is unavailable');
    const options = '--nodes 3 --nemesis kill --time-limit 8 --nemesis-interval 4 --seed 7';
    await expectRepeatedRun(
      `npx ballotproof run register --environment ${environment} ${options}`,
      newProject(directory),
    );
  });
}

function newProject(directory: string): string {
  const folder = mkdtempSync(join(directory, 'project-'));
  makeExampleProject(folder);
  return folder;
}

/** Somebody who has followed the manual on this machine keeps their containers. */
function withOwnProjectName(text: string): string {
  return text.replaceAll(/(--project-name |-p |compose\.project=)([\w-]+)/g, `$1$2-test-${process.pid}`);
}

type ExpectOutcome = (command: string, folder: string, verdict?: string) => Promise<unknown>;

async function expectAsShown(
  { text, file, commands }: DocumentedDefinition,
  {
    skip,
    directory,
    expectOutcome,
  }: Readonly<{ skip: TestContext['skip']; directory: string; expectOutcome: ExpectOutcome }>,
): Promise<void> {
  skip(isDockerAbsent && !commands.join(' ').includes('--environment process'), 'Docker is unavailable');
  const missing = commands.join(' ').includes('+power') ? (missingDisks() ?? missingTracing('processes')) : null;
  skip(missing !== null, missing ?? '');
  expect(file, 'a command follows the definition').not.toBeNull();
  const folder = newProject(directory);
  writeFileSync(join(folder, file ?? ''), withOwnProjectName(text));
  for (const command of commands) await expectCommand(withOwnProjectName(command), folder, expectOutcome);
}

async function expectCommand(line: string, folder: string, expectOutcome: ExpectOutcome): Promise<void> {
  const [command = '', comment = ''] = line.split(/ +# /);
  if (command.startsWith('npx ballotproof run ')) {
    await expectOutcome(`${command} ${shorter}`, folder, /\b(?:INVALID|UNKNOWN)\b/.exec(comment)?.[0]);
    return;
  }
  const installed = command.startsWith('docker compose ') ? await withInstalledCompose(command) : command;
  const compose = /^(docker.compose .*) up\b/.exec(installed)?.[1];
  if (compose !== undefined) started.push({ compose, folder });
  const { status, output } = await shell(installed, folder);
  expect(status, output).toBe(0);
}

async function withInstalledCompose(command: string): Promise<string> {
  const found = await findCompose();
  return found === null ? command : command.replace('docker compose', [found.file, ...found.args].join(' '));
}

async function expectRun(
  command: string,
  folder: string,
  verdict = 'VALID',
): Promise<Readonly<{ reproduce: string; plan: unknown }>> {
  const { status, output } = await shell(command, folder);
  expect([status, /^[A-Z]+(?=: )/m.exec(output)?.[0]], `${output}\n${command}`).toEqual([
    exitStatuses[verdict],
    verdict,
  ]);
  const plan: unknown = JSON.parse(readFileSync(join(folder, 'store/latest/plan.json'), 'utf8'));
  return { reproduce: /^Reproduce: (.*)$/m.exec(output)?.[1] ?? expect.fail(`no Reproduce line:\n${output}`), plan };
}

async function expectRepeatedRun(command: string, folder: string, verdict?: string): Promise<void> {
  const first = await expectRun(command, folder, verdict);
  expect((await expectRun(first.reproduce, folder, verdict)).plan).toEqual(first.plan);
}

/** The example's Compose file builds on this image, so that no registry is needed. */
async function localBase(): Promise<Readonly<Record<string, string>>> {
  const hasBase = !isDockerAbsent && (await imageId((await engineOrThrow()).docker, baseImages.own)) !== null;
  return hasBase ? { BASE: baseImages.own } : {};
}

async function shell(command: string, cwd: string): Promise<Readonly<{ status: number | undefined; output: string }>> {
  const { exitCode, stdout, stderr } = await execa('sh', ['-c', `exec ${command}`], {
    cwd,
    env: { ...(await localBase()), npm_config_yes: 'false' }, // npx downloads nothing
    stdin: 'ignore',
    timeout: commandMs,
    reject: false,
  });
  return { status: exitCode, output: `${stdout}\n${stderr}` };
}
