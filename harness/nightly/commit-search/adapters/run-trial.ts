/** The two commands that a search runs in its work tree: the build, and `retest`. */
import { rm } from 'node:fs/promises';
import { fileURLToPath } from 'node:url';
import { execa } from 'execa';
import { jsonOrNull, packageRoot, UsageError, visibleText } from '#foundation';
import { isolatedCheckout, listsScriptsVariable, withoutStepKeys } from '#harness/cluster';
import { type CommandMessage, endingMarks, memoryVariable, sendsResultsVariable } from '#harness/run';
import type { TestedFile } from '#harness/search';
import { knownVariable } from '../../subcommand/known-today.ts';
import { journalVariable } from '../../subcommand/record-findings.ts';
import { tether } from '../../subcommand/tether.ts';
import { shortCommit, type Trial, type TrialResult } from '../commit-search.ts';
import { trackedFiles } from './repository.ts';
import { imageVariable } from './searched-test.ts';
import { clientsVariable } from './todays-clients.ts';
import type { WorkTree } from './work-tree.ts';

/** `signal` ends the command within two seconds. */
export type TrialLimits = Readonly<{ leftMs: number; signal: AbortSignal }>;

const program = fileURLToPath(new URL('bin/ballotproof.mjs', packageRoot));
/** After its time limit, `retest` still removes its nodes. */
const graceMs = 20_000;
const [verdictStatusMax, usageStatus] = [2, 254];

/** The result of a trial that was cut short before it had one. */
export const noResult: TrialResult = { passed: 0, hasFailed: false, spoiled: null, seeds: 0 };

/** Runs the build command of the definition. Null: it has succeeded. */
export async function runBuild(
  command: string,
  tree: WorkTree,
  limits: TrialLimits & Readonly<{ commit: string }>,
): Promise<TrialResult | null> {
  const checkout = {
    tree: tree.tree,
    store: tree.store,
    commit: limits.commit,
    files: await trackedFiles(tree.tree),
    command,
    buildsImage: command.includes(imageVariable),
  };
  return isolatedCheckout(checkout, (isolated, variables) => runCommand(isolated, tree, { ...limits, variables }));
}

async function runCommand(
  command: string,
  tree: WorkTree,
  limits: TrialLimits & Pick<WorkTree, 'variables'>,
): Promise<TrialResult | null> {
  const signal = AbortSignal.any([limits.signal, AbortSignal.timeout(Math.ceil(limits.leftMs))]);
  const child = execa('/bin/sh', ['-c', command], {
    cwd: tree.project,
    env: { ...tree.variables, ...limits.variables, [imageVariable]: tree.images.given },
    stdio: ['ignore', 'ignore', 'pipe'],
    detached: true,
    reject: false,
  });
  await using _ = tether(child, { signal, clean: ['true'] });
  const { failed, exitCode, stderr } = await child;
  if (signal.aborted) return noResult;
  const line = stderr.split('\n').find((one) => /\berror\b/i.test(one)) ?? lastLine(stderr);
  return failed
    ? broken(
        `the build ended with status ${exitCode ?? 'none'}${line && `: ${tree.hidden(withoutStepKeys(line))}`}`,
        tree,
      )
    : null;
}

/** Runs `retest` on the checked out commit, with today's clients and checks. @throws UsageError for trouble that says nothing about the commit, such as a full disk, or code of the user's checkout in its nodes */
export async function runTrial(
  { commit, seed, runs, isCalm }: Trial,
  tree: WorkTree,
  { leftMs, signal, usesImage }: TrialLimits & Readonly<{ usesImage: boolean }>,
): Promise<TrialResult> {
  const limit = `${Math.ceil(leftMs / 1000)}s`;
  const options = ['--seed', String(seed), '--seeds', String(runs), '--time-limit', limit, '--store', tree.store];
  const image = usesImage ? ['--image', tree.images.given] : [];
  // Experiments that name the trigger of a failure would only cost time.
  const unset = [knownVariable, journalVariable, memoryVariable].map((name) => [name, undefined]);
  const told = { [sendsResultsVariable]: '1', [listsScriptsVariable]: '1', [clientsVariable]: tree.todaysDefinition };
  tree.writeTest({ isCalm: isCalm === true });
  const child = execa(process.execPath, [program, 'retest', tree.testPath, '--json', ...options, ...image], {
    cwd: tree.project,
    env: { ...tree.variables, ...Object.fromEntries(unset), ...tree.images.variables, ...told },
    stdio: ['ignore', 'pipe', 'pipe'],
    ipc: true,
    serialization: 'json',
    detached: true,
    reject: false,
  });
  const startMs = performance.now();
  const ending = AbortSignal.any([signal, AbortSignal.timeout(Math.ceil(leftMs) + graceMs)]);
  const clean = [program, 'clean', '--store', tree.store];
  const ended = await (async () => {
    await using _ = tether(child, { signal: ending, clean: [process.execPath, ...clean] });
    return await child;
  })();
  const { exitCode = Infinity, stdout, stderr } = ended;
  if (exitCode > verdictStatusMax && exitCode !== usageStatus)
    await execa(process.execPath, clean, { reject: false, timeout: graceMs, detached: true });
  await rm(tree.store, { recursive: true, force: true }).catch(() => null);
  const messages = ended.ipcOutput as readonly unknown[] as readonly CommandMessage[];
  const todays = tree.todaysFile(messages.flatMap((message) => (message.kind === 'read' ? message.paths : [])));
  if (todays !== undefined)
    throw new UsageError(
      `the nodes of ${shortCommit(commit)} have read ${visibleText(todays)} from your checkout, and not from that commit. Undo what leads there, such as "pip install -e", and let "build" or the command find the file by a relative path.`,
    );
  const isCutShort = signal.aborted || performance.now() - startMs >= leftMs;
  const [tested] = (jsonOrNull(stdout) as Readonly<{ files?: readonly TestedFile[] }> | null)?.files ?? [];
  const evidence = messages.find((message) => message.kind === 'evidence')?.evidence.runs;
  const passed = Math.min(runs, evidence?.passed ?? 0);
  const seeds = tested?.runs ?? 0;
  if (tested?.verdict === 'valid') return { ...noResult, passed: runs, seeds };
  const others = tested?.violations.flatMap(({ kind, isRecorded }) => (isRecorded ? [] : kind)) ?? [];
  // A run without a verdict makes the rate lower, which is the safe side.
  if (tested?.violations.some(({ isRecorded }) => isRecorded) === true)
    return { ...noResult, passed: Math.max(0, seeds - 1), hasFailed: true, seeds, others };
  // A single run that was not valid has not passed, whatever else it has shown.
  const before = { ...noResult, passed: runs === 1 ? 0 : passed, seeds };
  if (tested?.lacksRecorded === true) return { ...before, passed: before.passed + 1 };
  if (tested?.verdict === 'invalid')
    return {
      ...before,
      others,
      spoiled: {
        why: plain(`another bug: ${tested.violations[0]?.sentence ?? tested.sentence}`, tree),
        isBroken: false,
      },
    };
  if (isCutShort) return before;
  const trouble = messages.find((message) => message.kind === 'spoiled')?.by;
  if (trouble !== undefined) throw new UsageError(`${trouble}.`);
  if (stderr.includes(endingMarks.fullStore) || (tested === undefined && exitCode !== usageStatus))
    throw new UsageError(plain(lastLine(stderr.replaceAll(endingMarks.fullStore, '')), tree) || '"retest" was killed.');
  if (tested === undefined) return broken(lastLine(stderr), tree);
  if (tested.reasonId === 'error') return { ...broken(tested.sentence, tree), seeds };
  return { ...noResult, seeds, spoiled: { why: plain(tested.sentence, tree), isBroken: false } };
}

/** The result for a commit that cannot be checked out, built or started. */
export function broken(
  why: string,
  tree: WorkTree,
  { isCheckedOut = true }: Readonly<{ isCheckedOut?: boolean }> = {},
): TrialResult {
  const [name] = tree.keptBack;
  const lack =
    name === undefined
      ? ''
      : `it needs another version of ${name} than node_modules has. Let "build" install it, as "npm ci" does. Without it, `;
  const hasAllFiles = isCheckedOut && name === undefined;
  return { ...noResult, spoiled: { why: plain(`${lack}${why}`, tree), isBroken: true, hasAllFiles } };
}

/** The tree is gone when somebody reads the text. */
function plain(text: string, { tree, testPath }: WorkTree): string {
  return visibleText(
    text
      .replaceAll(` failed in ${tree}:`, ' failed:')
      .replaceAll(`${tree}/`, '')
      .replaceAll(tree, '.')
      .replaceAll(testPath, 'the regression test'),
  );
}

function lastLine(text: string): string {
  return text.trim().split('\n').at(-1) ?? '';
}
