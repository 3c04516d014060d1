import { existsSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { execa } from 'execa';
import { z } from 'zod';
import { readJson } from '#foundation';
import { partialResults } from '#harness/report';
import { runFiles } from '#harness/stored';
import { childrenCpuMs } from '../children-cpu.ts';
import { BenchUsageError, count, parsed } from '../options.ts';
import { temporaryDirectory } from '../temporary-directory.ts';
import { type BrokenStore, brokenStores } from './broken-stores.ts';
import { keepWitness, witnessFile, writeStore } from './store-files.ts';

const bin = join(import.meta.dirname, '../../../bin/ballotproof.mjs');
/** More than the default time limits of the commands. */
const commandMsMax = 1_800_000;
const convictedShareMin = 9 / 10;

const certified = z.object({ page: z.string(), scene: z.object({ testFile: z.string().nullable() }).nullish() });
const answered = z.object({ answer: z.object({ verdict: z.string(), words: z.string(), reason: z.string() }) });
const retested = z.object({ files: z.tuple([z.object({ sentence: z.string(), directory: z.string().nullable() })]) });

type RulesOptions = Readonly<{
  stores: readonly BrokenStore[];
  seeds: readonly number[];
  runsWitnesses: boolean;
  keepsWitnesses: boolean;
}>;
type Answer = Readonly<{ isConvicted: boolean; words: string; reason: string }>;
export type RuleResult = Readonly<{ store: BrokenStore; isConvicted: boolean; cpuMs: number }>;

/** Certifies each broken store, or runs its witness, and prints a row for it. Returns whether enough were convicted. */
export async function benchmarkRules(args: readonly string[], say: (line: string) => void): Promise<boolean> {
  const options = parseRulesOptions(args);
  await execa(process.execPath, [bin, '--version'], { timeout: commandMsMax }); // so that no store pays for a rebuild
  say(row({ name: 'store', rule: 'rule' }, { words: 'answer', reason: 'reason' }, 'CPU s'));
  const results: RuleResult[] = [];
  for (const store of options.stores) {
    for (const seed of options.seeds) {
      using directory = temporaryDirectory();
      const flags = [
        '--system',
        writeStore(store, directory.path),
        '--seed',
        String(seed),
        '--store',
        join(directory.path, 'store'),
      ];
      const beforeMs = childrenCpuMs();
      const answer = await (options.runsWitnesses ? witness(store, flags) : certify(store, flags, options));
      const cpuMs = childrenCpuMs() - beforeMs;
      results.push({ store, isConvicted: answer.isConvicted, cpuMs });
      say(row(store, answer, (cpuMs / 1000).toFixed(0)));
    }
  }
  const { lines, isEnough } = rulesSummary(results, options);
  for (const line of lines) say(line);
  return isEnough;
}

/** @throws BenchUsageError */
export function parseRulesOptions(args: readonly string[]): RulesOptions {
  const { values, positionals } = parsed({
    args: [...args],
    allowPositionals: true,
    options: {
      seed: { type: 'string', default: '1' },
      witnesses: { type: 'boolean', default: false },
      'keep-witnesses': { type: 'boolean', default: false },
    },
  });
  if (values.witnesses && values['keep-witnesses'])
    throw new BenchUsageError('rules: --witnesses and --keep-witnesses cannot be combined.');
  const namesOf = ({ name, store, rule, batch }: BrokenStore): readonly string[] => [
    name,
    store,
    rule,
    `batch-${batch}`,
  ];
  const unknown = positionals.find((name) => !brokenStores.flatMap(namesOf).includes(name));
  if (unknown !== undefined)
    throw new BenchUsageError(
      `rules: there is no broken store "${unknown}"; choose from ${brokenStores.map(({ name }) => name).join(', ')}.`,
    );
  return {
    stores: brokenStores.filter(
      (store) => positionals.length === 0 || namesOf(store).some((name) => positionals.includes(name)),
    ),
    seeds: values.seed.split(',').map((seed) => count('seed', seed)),
    runsWitnesses: values.witnesses,
    keepsWitnesses: values['keep-witnesses'],
  };
}

/** A line for each batch. Every witness has to convict its store. Pure. */
export function rulesSummary(
  results: readonly RuleResult[],
  { runsWitnesses }: Pick<RulesOptions, 'runsWitnesses'>,
): Readonly<{ lines: readonly string[]; isEnough: boolean }> {
  const lines = [...Map.groupBy(results, ({ store }) => store.batch)].map(([batch, own]) => {
    const missed = own.flatMap(({ isConvicted, store }) => (isConvicted ? [] : store.name));
    const seconds = Math.round(own.reduce((sum, { cpuMs }) => sum + cpuMs, 0) / 1000);
    const names = missed.length === 0 ? '' : `; missed ${missed.join(', ')}`;
    return `batch ${batch}: convicted ${own.length - missed.length} of ${own.length}, in ${seconds} CPU seconds${names}`;
  });
  const share = results.filter(({ isConvicted }) => isConvicted).length / results.length;
  return { lines, isEnough: share >= (runsWitnesses ? 1 : convictedShareMin) };
}

async function certify(
  store: BrokenStore,
  flags: readonly string[],
  { keepsWitnesses }: RulesOptions,
): Promise<Answer> {
  const { page, scene } = certified.parse(
    await resultOf([
      'quorum',
      'certify',
      store.quorums,
      '--today',
      'none',
      '--environment',
      'sim',
      ...flags,
      ...(keepsWitnesses ? [] : ['--no-explain']),
    ]),
  );
  const { verdict, words, reason } = answered.parse(readJson(join(dirname(page), 'certificate.json'))).answer;
  const testFile = scene?.testFile ?? null;
  if (keepsWitnesses && testFile !== null) keepWitness(store, testFile, witnessFile(store));
  return {
    isConvicted: verdict === 'invalid',
    words,
    reason: keepsWitnesses && testFile === null ? `(no witness to keep) ${reason}` : reason,
  };
}

/** A crash is no wrong answer, so only the verdict on the history counts. It is the first of a run. */
async function witness(store: BrokenStore, flags: readonly string[]): Promise<Answer> {
  const file = witnessFile(store);
  if (!existsSync(file))
    return { isConvicted: false, words: 'NO WITNESS', reason: 'write one, or use --keep-witnesses' };
  const [{ sentence, directory }] = retested.parse(await resultOf(['retest', file, '--workers', '1', ...flags])).files;
  const facts = directory === null ? undefined : partialResults(runFiles(directory)).facts;
  const isConvicted = facts?.verdicts[0]?.verdict.kind === 'invalid';
  return { isConvicted, words: isConvicted ? 'wrong answer' : 'NO WRONG ANSWER', reason: sentence };
}

async function resultOf(args: readonly string[]): Promise<unknown> {
  const { exitCode, stdout, stderr } = await execa(process.execPath, [bin, ...args, '--json'], {
    reject: false,
    timeout: commandMsMax,
  });
  if (exitCode !== undefined && exitCode <= 2) return JSON.parse(stdout);
  const message = `rules: "${args.join(' ')}" gave no answer: ${stderr.split('\n').at(-1)}`;
  throw exitCode === 254 ? new BenchUsageError(message) : new Error(message);
}

function row(
  { name, rule }: Pick<BrokenStore, 'name' | 'rule'>,
  { words, reason }: Omit<Answer, 'isConvicted'>,
  seconds: string,
): string {
  return [name.padEnd(28), rule.padEnd(22), words.padEnd(19), seconds.padStart(5), reason.split('\n')[0]].join('  ');
}
