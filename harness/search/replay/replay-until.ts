import { readdirSync, rmSync } from 'node:fs';
import { basename, join } from 'node:path';
import {
  oneScreen,
  orElse,
  shellQuoted,
  sourceCommit,
  suggestion,
  timeStamp,
  toCopy,
  UsageError,
  withShortNames,
} from '#foundation';
import { environmentNamed, faultsOfPlan, superviseRun } from '#harness/cluster';
import { createRun, NodeFiles, otherVersionText, readSimulationRecord } from '#harness/stored';
import type { Core } from '#simulator';
import type { SearchContext } from '../lab/plan-search.ts';
import type { RepeatableRun } from '../lab/repeatable-run.ts';
import { beginningDifference } from '../lab/run-difference.ts';
import { answerMoment, type Moment, namedMoment } from './moments.ts';
import {
  type Comparison,
  comparisonLines,
  isOfOtherVersion,
  isWholeSimulation,
  likelyCauses,
} from './replay-simulation.ts';

/** The output of `replay --until --json`. `isSame`: up to that moment it was the stored run. `moment`: what happens then, in words. */
export type StoppedReplay = Comparison &
  Readonly<{
    version: 1;
    untilMs: number;
    directory: string;
    isSame: boolean;
    moment?: string;
    cores?: readonly CoreFile[];
  }>;

/** `command`: opens it in a debugger. `crash`: how its process was about to end; null: it ran. */
export type CoreFile = Readonly<{
  node: string;
  path: string;
  program: string;
  atMs: number;
  crash: string | null;
  command: string;
}>;

/** The values of `--until` and `--core`. One of them is given. */
export type AskedMoment = Readonly<{ until?: string | undefined; core?: string | undefined }>;

/**
 * Repeats a simulated run of a definition up to a moment. The new directory in `STORE/moments` has the history so far, the files of the
 * nodes, and the cores. It has no plan, so no command takes it for a run. Null: interrupted. @throws UsageError
 */
export async function replayUntil(
  stored: RepeatableRun,
  place: Omit<SearchContext, 'tries'> & AskedMoment,
): Promise<StoppedReplay | null> {
  const { plan, open } = stored;
  const { runner, store, until, core } = place;
  const record = isWholeSimulation(stored.files) ? readSimulationRecord(stored.files) : null;
  if (record === null) {
    throw new UsageError(
      `--${until === undefined ? 'core' : 'until'} does not work for this run: it was interrupted, so it does not repeat. Leave it out.`,
    );
  }
  const moment = await momentOf(stored, place);
  if (moment === null) return null;
  const missed = new UsageError(
    moment.stop?.kind === 'crash'
      ? `--core ${core}: no program crashes there in this run. Add --until for another moment.`
      : `--until ${moment.words === null ? moment.name : until}: the run had ended by then; give a time of its history.`,
  );
  if ((moment.untilMs ?? 0) >= record.simulatedMs) throw missed;
  const test = await open(plan);
  await environmentNamed(plan.environment, faultsOfPlan(plan), test.profile);
  const name = `${timeStamp(new Date())}-${plan.seed}-at-${moment.name}`;
  const run = createRun(
    { storeDirectory: store, plan, source: test.profile.source, secrets: test.system.secrets },
    'moments',
    name,
  );
  const { files } = run;
  let kept: readonly string[] = [];
  try {
    runner.say(`simulating seed ${plan.seed} again, until ${moment.name}`);
    const signals = { stop: new AbortController().signal, abandon: runner.stop };
    const { reason, inspected } = await superviseRun(run, { ...test, ...signals, observe: () => undefined }, moment);
    const difference = beginningDifference(stored.files, files, plan.nodes);
    if (reason.kind !== 'until' && difference === null) throw missed;
    const changed = likelyCauses([stored.files, files], difference, await sourceCommit());
    kept = [basename(files.history), basename(files.nodes), 'cores'];
    return {
      version: 1,
      untilMs: moment.untilMs ?? (inspected?.endNs ?? 0) / 1e6,
      directory: files.directory,
      ...(isOfOtherVersion(stored.files)
        ? { isSame: false, difference: null, changed: [] }
        : { isSame: difference === null, difference, changed }),
      ...(moment.words !== null && reason.kind === 'until' && { moment: moment.words }),
      ...(core !== undefined && { cores: (inspected?.cores ?? []).map((one) => coreFile(one, files.directory)) }),
    };
  } catch (error) {
    if (runner.stop.aborted) return null;
    throw error;
  } finally {
    // Only the end of a run removes them.
    for (const node of orElse(() => readdirSync(files.nodes), []))
      rmSync(new NodeFiles(join(files.nodes, node)).assertions, { recursive: true, force: true });
    const others = readdirSync(files.directory).filter((entry) => !kept.includes(entry));
    for (const entry of kept.length === 0 ? [''] : others) rmSync(join(files.directory, entry), { recursive: true });
  }
}

export function stoppedReplayText({ untilMs, directory, isSame, moment, cores, ...comparison }: StoppedReplay): string {
  const sameness = isSame
    ? 'Up to then it was the same run.'
    : `It is not a repetition: ${comparison.difference === null ? otherVersionText : 'it differs from the stored run'}.`;
  const coreSentences = (cores ?? []).map(
    ({ node, program, crash, atMs }) =>
      `${basename(program)} on ${node}${crash === null ? '' : `, which ${crash} at ${seconds(atMs)}`}`,
  );
  return oneScreen([
    [
      { items: [withShortNames(`Stopped at ${seconds(untilMs)}, ${moment ?? 'without a verdict'}. ${sameness}`)] },
      { items: comparisonLines(comparison).map(withShortNames) },
    ],
    [
      { label: 'Kept', items: ['history.jsonl, nodes/NAME/node.log and nodes/NAME/data, as they were at that moment'] },
      {
        label: 'Cores',
        items: cores?.length === 0 ? ['None, because the node was down.'] : coreSentences,
        itemsMin: 1,
      },
    ],
    [
      toCopy('Files', directory),
      { label: 'Debug', items: (cores ?? []).map(({ command }) => command), isToCopy: true },
    ],
  ]);
}

async function momentOf(run: RepeatableRun, place: Omit<SearchContext, 'tries'> & AskedMoment): Promise<Moment | null> {
  const { until, core } = place;
  if (core === 'answer') return answerMoment(run, place, until);
  const known = [...new Set([...run.plan.nodes, ...readdirSync(run.files.nodes)])];
  const cores = core?.split(',') ?? [];
  const unknown = cores.find((node) => !known.includes(node));
  if (unknown !== undefined)
    throw new UsageError(`--core: there is no node "${unknown}"; ${suggestion(unknown, [...known, 'answer'])}`);
  const moment: Moment =
    until === undefined
      ? { name: 'crash', words: 'at the first crash', stop: { kind: 'crash' } }
      : await namedMoment(until, run);
  return { ...moment, cores: [...new Set(cores)] };
}

function coreFile({ node, folder, program: inside, isGo, atNs, crash }: Core, directory: string): CoreFile {
  const root = join(directory, folder, 'root');
  const path = join(directory, folder, 'core');
  const program = root + inside;
  const words = isGo ? ['dlv', 'core', program, path] : ['gdb', '-iex', `set sysroot ${root}`, program, path];
  return {
    node,
    path,
    program,
    atMs: atNs / 1e6,
    crash,
    command: words.map((word) => shellQuoted(word.replace(`${process.cwd()}/`, './'))).join(' '),
  };
}

function seconds(ms: number): string {
  return `${Number((ms / 1000).toFixed(6))} s`;
}
