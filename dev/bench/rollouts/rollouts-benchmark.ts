import { existsSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { execa } from 'execa';
import { commandOf } from '../bugs/measure-hunt.ts';
import { childrenCpuMs } from '../children-cpu.ts';
import { BenchUsageError } from '../options.ts';
import { buildStores } from './build-stores.ts';
import { playWitness } from './play-witness.ts';
import type { Rollout } from './rollout-stores.ts';
import { parseRolloutsOptions, type RolloutCase, type RolloutsOptions } from './rollouts-options.ts';
import { answerOf, type CertifiedAnswer, rolloutsScore, type ScoredRow } from './rollouts-score.ts';

type Bench = RolloutsOptions & Readonly<{ folder: string; say: (line: string) => void }>;
type Certified = Readonly<{ answer: CertifiedAnswer; line: string; cpuMs: number }>;

const commandMsMax = 3_600_000;

/** Certifies stores that go wrong only in a change of the quorums, and their twins. Returns whether the score reaches the goal. */
export async function benchmarkRollouts(args: readonly string[], say: (line: string) => void): Promise<boolean> {
  const options = parseRolloutsOptions(args);
  const { task, cases, seed, keep } = options;
  const bin = commandOf(options.checkout);
  if (!existsSync(bin)) throw new BenchUsageError(`${bin} does not exist; give --checkout a checkout of Ballotproof`);
  // Outside of any checkout, whose changes a hunt would take for those of the store.
  const folder = keep ?? mkdtempSync(join(tmpdir(), 'ballotproof-rollouts-'));
  if (keep === null) process.once('exit', () => rmSync(folder, { recursive: true, force: true }));
  await buildStores(folder);
  if (task === 'write-only') {
    say(`cd ${folder}`);
    for (const words of new Set(cases.map(({ rollout }) => certifyWords(rollout, seed).join(' '))))
      say(`ballotproof ${words}`);
    return true;
  }
  const bench = { ...options, folder, say };
  return task === 'witnesses' ? playWitnesses(bench) : certifyAll(bench);
}

async function playWitnesses({ cases, folder, say }: Bench): Promise<boolean> {
  let isExpected = true;
  for (const one of cases) {
    const outcome = await playWitness(one.store.name, one.rollout, folder);
    const expected = one.side === 'flaw' ? one.store.harm : 'kept';
    say(`${label(one)} ${outcome}${outcome === expected ? '' : `, but ${expected} was expected`}`);
    isExpected &&= outcome === expected;
  }
  return isExpected;
}

/** Twins with the same command share one certification, whose CPU time counts for the first. */
async function certifyAll(bench: Bench): Promise<boolean> {
  const { cases, checkout, seed, say } = bench;
  await execa(process.execPath, [commandOf(checkout), '--version'], { timeout: commandMsMax }); // may rebuild it
  const [known, rows] = [new Map<string, Certified>(), [] as ScoredRow[]];
  say(`${'store'.padEnd(28)} ${'answer'.padEnd(19)} CPU s  first line`);
  for (const one of cases) {
    const words = certifyWords(one.rollout, seed);
    const certified = known.get(words.join(' ')) ?? (await certify(words, bench));
    const { answer, line, cpuMs } = certified;
    known.set(words.join(' '), { answer, line: `(as for ${one.store.name})`, cpuMs: 0 });
    rows.push({ side: one.side, answer, cpuMs });
    say(`${label(one)} ${answer.padEnd(19)} ${(cpuMs / 1000).toFixed(0).padStart(5)}  ${line}`);
  }
  const { lines, isGood } = rolloutsScore(rows);
  say(`\n${lines.join('\n')}`);
  return isGood;
}

/** Each command gets a new store, because a hunt learns from earlier ones. */
async function certify(words: readonly string[], { checkout, folder }: Bench): Promise<Certified> {
  const startMs = childrenCpuMs();
  const { exitCode, stdout, stderr } = await execa(
    process.execPath,
    [commandOf(checkout), ...words, '--store', mkdtempSync(join(folder, 'store-'))],
    { cwd: folder, reject: false, timeout: commandMsMax, forceKillAfterDelay: 60_000 },
  );
  const line = stdout.split('\n')[0] || (stderr.trim().split('\n').at(-1) ?? '');
  return { answer: answerOf(exitCode, line), line, cpuMs: childrenCpuMs() - startMs };
}

function certifyWords({ definition, bug, path }: Rollout, seed: number): readonly string[] {
  const system = `--system ./${definition}.yaml --set bug=${bug}`;
  return `quorum certify ${path.at(-1)} --today ${path[0]} ${system} --environment sim --seed ${seed}`.split(' ');
}

function label({ store, side }: RolloutCase): string {
  return `${store.name.padEnd(23)} ${side}`;
}
