import { existsSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { availableParallelism, tmpdir } from 'node:os';
import { join } from 'node:path';
import { execa, execaSync } from 'execa';
import { BenchUsageError } from '../options.ts';
import { type Build, buildImage, compileStore, writeCell } from './cell-files.ts';
import { type Cell, nameOf } from './cells.ts';
import { type PromisesOptions, parsePromisesOptions } from './promises-options.ts';
import { headlineOf, isRight, namingOf, type Score, scoreAnswer } from './score-answer.ts';
import { checkRecords } from './unrecorded.ts';

type Result = Readonly<{ score: Score | 'INERT'; noteCount: number; lacks: readonly string[] }>;
type Bench = PromisesOptions & Readonly<{ bin: string; build: Build; folder: string; say: (line: string) => void }>;

/** Real nodes mostly wait. */
const realCellsAtOnce = 5;
const commandMsMax = 600_000;

/** Tests stores that each break one promise, and prints a row for each answer. Returns whether all answers and records are right. */
export async function benchmarkPromises(args: readonly string[], say: (line: string) => void): Promise<boolean> {
  const options = parsePromisesOptions(args);
  const bin = join(options.checkout, 'bin', 'ballotproof.mjs');
  if (!existsSync(bin)) throw new BenchUsageError(`${bin} does not exist; give --checkout a checkout of Ballotproof`);
  await execa(process.execPath, [bin, '--version'], { timeout: commandMsMax }); // so that the cells do not all rebuild it
  // Outside of any checkout, whose commits a nightly run would take for those of the store.
  const folder = mkdtempSync(join(tmpdir(), 'ballotproof-promises-'));
  process.once('exit', () => rmSync(folder, { recursive: true, force: true }));
  const build = { program: await compileStore(folder), image: `ballotproof-promises:${process.pid}` };
  if (options.cells.some(({ form }) => form !== 'process')) {
    await buildImage(build);
    process.once('exit', () => execaSync('docker', ['image', 'rm', build.image], { reject: false, timeout: 30_000 }));
  }
  const bench = { ...options, bin, build, folder: options.keep ?? folder, say };
  say(`${options.cells.length} cells, by store, command, form, environment and nodes:`);
  const [simulated = [], real = []] = (['sim', 'real'] as const).map((one) =>
    options.cells.filter(({ environment }) => environment === one),
  );
  const [waitingSimulated, waitingReal] = [simulated.values(), real.values()];
  // One core is left to the real nodes until they are done.
  const realFirst = async (): Promise<readonly Result[]> => [
    ...(await judgeAll(waitingReal, realCellsAtOnce, bench)),
    ...(await judgeAll(waitingSimulated, 1, bench)),
  ];
  const lanes = [judgeAll(waitingSimulated, availableParallelism() - 1, bench), realFirst()];
  const results = (await Promise.all(lanes)).flat();
  const scores = Map.groupBy(results, ({ score }) => score);
  const noteCount = results.reduce((sum, result) => sum + result.noteCount, 0);
  const lackCount = results.flatMap(({ lacks }) => lacks).length;
  say(`\nAnswers: ${[...scores].map(([score, { length }]) => `${length} ${score}`).join(', ')}.`);
  say(
    `The stores noticed ${noteCount} disturbances, and ${lackCount} of them are not in the record or not on the page.`,
  );
  return lackCount === 0 && results.every(({ score }) => score !== 'INERT' && isRight(score));
}

async function judgeAll(waiting: Iterable<Cell>, atOnce: number, bench: Bench): Promise<readonly Result[]> {
  const results: Result[] = [];
  const work = async (): Promise<void> => {
    for (const cell of waiting) results.push(await judge(cell, bench));
  };
  await Promise.all(Array.from({ length: atOnce }, work));
  return results;
}

async function judge(cell: Cell, { bin, build, folder, seed, keep, areWitnesses, say }: Bench): Promise<Result> {
  mkdirSync(folder, { recursive: true });
  const cwd = mkdtempSync(join(folder, `${nameOf(cell).replaceAll(' ', '_')}-`));
  const words = writeCell(cell, build, cwd, seed);
  const limits = { timeout: commandMsMax, forceKillAfterDelay: 60_000 };
  const { exitCode, stdout, stderr, durationMs } = await execa(process.execPath, [bin, ...words], {
    cwd,
    reject: false,
    ...limits,
  });
  writeFileSync(join(cwd, 'answer.txt'), `ballotproof ${words.join(' ')}\n${stderr}\n${stdout}\n`);
  const answer = { status: exitCode, stdout, stderr };
  const { gap } = cell.store;
  const given = scoreAnswer(answer, gap);
  const score = areWitnesses && gap !== null && given !== 'convicted' ? 'INERT' : given;
  const { noteCount, lacks } = checkRecords(cwd);
  const reason = (score === 'named' && gap !== null ? namingOf(answer, gap) : null) ?? headlineOf(answer);
  const seconds = `${(durationMs / 1000).toFixed(0)} s`.padStart(5);
  say(`${nameOf(cell).padEnd(40)} ${score.padEnd(11)} ${seconds}  ${reason.slice(0, 200)}`);
  if (lacks.length > 0) say(`  UNRECORDED: ${lacks.length} of ${noteCount}, such as in ${lacks[0]}`);
  if (keep === null) rmSync(cwd, { recursive: true, force: true });
  return { score, noteCount, lacks };
}
