import { cpSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { execa } from 'execa';
import { parse, stringify } from 'yaml';
import { BenchUsageError } from '../options.ts';
import { flawsOf, type Keys, type Mistake, mistakes, type Original } from './mistakes.ts';

type Mutant = Readonly<{ name: string; words: readonly string[]; mistake: Mistake; original: Original }>;

const project = join(import.meta.dirname, '..', '..', '..');
const runsAtOnce = 4;
const screenLines = 24;
const shownShareMin = 0.9;

const systems: readonly (readonly [name: string, environment: string, workload: string, Original['write']])[] = [
  ['my-kv-process', 'sim', 'register', ['register', 'write']],
  ['registry', 'sim', 'leases', ['leases', 'grant']],
  ['renaming-kv', 'process', 'register', ['register', 'write']],
  ['tickets', 'process', 'operations', ['operations', 'buy']],
  ['leased-kv', 'docker', 'register', ['register', 'write']],
];

/** Makes the usual mistakes in five definitions. True: nine of ten screens have the stage and the evidence, and none has wrong advice. */
export async function benchmarkMistakes(args: readonly string[], print: (line: string) => void): Promise<boolean> {
  const [flag = '--checkout', checkout = project, ...rest] = args;
  if (flag !== '--checkout' || args.length === 1 || rest.length > 0)
    throw new BenchUsageError('usage: npm run bench -- mistakes [--checkout FOLDER]');
  const bin = resolve(checkout, 'bin', 'ballotproof.mjs');
  const folder = mkdtempSync(join(tmpdir(), 'ballotproof-mistakes-'));
  process.once('exit', () => rmSync(folder, { recursive: true, force: true }));
  const scores: (readonly string[])[] = [];
  const waiting = mutantsIn(folder).values();
  const work = async (): Promise<void> => {
    for (const { name, words, mistake, original } of waiting) {
      const options = { cwd: folder, all: true, reject: false, timeout: 180_000 } as const;
      const { all, exitCode } = await execa(process.execPath, [bin, ...words], options);
      // A terminal does not keep the lines of progress.
      const lines = all.split('\n').filter((line) => !line.startsWith('run: '));
      const screen = lines.slice(-screenLines).join('\n');
      const flaws = [...(exitCode === 254 ? [] : [`status: ${exitCode}`]), ...flawsOf(screen, mistake, original)];
      scores.push(flaws);
      print(`${name}: ${flaws.length === 0 ? 'right' : `${flaws.join('; ')}\n  ${lines.at(-1)}`}`);
    }
  };
  await Promise.all(Array.from({ length: runsAtOnce }, work));
  const misled = scores.filter((flaws) => flaws.some((flaw) => flaw.startsWith('advice'))).length;
  const shown = scores.filter((flaws) => flaws.every((flaw) => flaw.startsWith('advice'))).length;
  print(`${shown} of ${scores.length} have their stage and their evidence; ${misled} have wrong advice.`);
  return shown >= shownShareMin * scores.length && misled === 0;
}

/** Writes the definitions, with the programs that they need. */
function mutantsIn(folder: string): readonly Mutant[] {
  cpSync(join(project, 'examples', 'systems'), folder, { recursive: true });
  mkdirSync(join(folder, 'broken'));
  writeFileSync(join(folder, 'broken', 'Dockerfile'), 'FROM scratch\nCOPY absent.py /\n');
  return systems.flatMap(([system, environment, workload, write], place) => {
    const keys = parse(readFileSync(join(folder, `${system}.yaml`), 'utf8')) as Keys;
    // Many runtimes look at a file that the simulator hides, and do well without it.
    const harmless = { process: `cat /proc/interrupts >/dev/null 2>&1; ${String(keys['process'])}` };
    const quick = { ...keys, ...(environment === 'sim' && harmless), nodes: 1, startSeconds: 6 };
    const original = { keys: quick, isContainer: environment === 'docker', write, port: 18_700 + 10 * place };
    return mistakes.flatMap((mistake, number) => {
      const made = mistake.make(original);
      if (made === null) return [];
      const file = `${system}-${number}.yaml`;
      writeFileSync(join(folder, file), stringify(made));
      const line = `run --workload ${workload} --system ./${file} --environment ${environment} --store store-${place}-${number}`;
      const words = `${line} --nemesis none --time-limit 2 --rate 10 --seed 1`.split(' ');
      return { name: `${system}, ${environment}, ${mistake.name}`, words, mistake, original };
    });
  });
}
