import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { type Op, pairOps } from '#checker';
import type { Secrets } from '#foundation';
import { PrivateFolder } from '#harness/cluster';
import { opHider, storeText } from '#harness/stored';
import type { CheckAttempts, CommandEnd, FinalCheckRequest } from '#interfaces';
import { CommandRuns, outputFolder, type RunnableCommand } from './command-runs.ts';
import { runScript } from './run-script.ts';

/** `scriptOf` gets the path of the history. */
export type RepeatedCheck = Readonly<{
  scriptOf: (history: string) => string;
  withinMs: number;
  secrets: Secrets;
}>;

/** A job that a fault has interrupted may run again some seconds later. A check that came at once would pass before that harm is done. */
const settling = { share: 1 / 4, mostMs: 20_000 } as const;
const firstPauseMs = 1000;
/** One attempt may take this long, also if the deadline is shorter. */
const attemptMsMin = 30_000;

/**
 * Runs the command of `eventually` until it passes, or until an attempt that began at the deadline has failed. The pauses double. Null: the
 * run was cut short. Its files lack the secrets, but the result has them.
 */
export async function repeatCheck(
  check: RepeatedCheck,
  { ops, directory, clock, signal, hasPassed, trial, isPatient = false }: FinalCheckRequest,
): Promise<CheckAttempts | null> {
  const { scriptOf, withinMs, secrets } = check;
  const suffix = trial === undefined ? '' : `-${trial}`;
  const runs = new CommandRuns({ directory, secrets });
  using history = trueHistory(join(directory, outputFolder, `history${suffix}.json`), ops, check);
  const nowMs = (): number => clock.nowNs() / 1e6;
  const startMs = nowMs();
  const leftMs = (): number => startMs + withinMs - nowMs();
  // A check may wait for work, and before the first operation none will come.
  const limitMs = Math.max(attemptMsMin, ops.length === 0 ? 0 : withinMs);
  let isLast = withinMs === 0 || (trial !== undefined && !isPatient);
  if (!isLast && trial === undefined)
    await clock.sleep(Math.min(settling.mostMs, withinMs * settling.share), signal).catch(() => undefined);
  for (let attempts = 1; !signal.aborted; attempts += 1) {
    const last = await attempt(runs, scriptOf(history.path), {
      name: `eventually${suffix}`,
      secrets,
      limitMs,
      clock,
      signal,
    });
    if (signal.aborted) break;
    if (last === null || hasPassed(last) || isLast)
      return { attempts, waitedMs: nowMs() - startMs, last, output: runs.lastOutput };
    const pauseMs = firstPauseMs * 2 ** (attempts - 1);
    isLast = pauseMs >= leftMs();
    await clock.sleep(Math.max(0, Math.min(pauseMs, leftMs())), signal).catch(() => undefined);
  }
  return null;
}

/** The file with the true answers for the check. If they have a secret, it lies outside the store, and `stored` gets the hidden ones. */
function trueHistory(
  stored: string,
  ops: readonly Op[],
  { secrets }: RepeatedCheck,
): Disposable & Readonly<{ path: string }> {
  const hidden = ops.map(opHider(secrets));
  const hasSecret = hidden.some((op, at) => op !== ops[at]);
  const folder = hasSecret ? new PrivateFolder(tmpdir(), dirname(dirname(stored))) : null;
  const path = folder === null ? stored : join(folder.path, 'history.json');
  storeText(path, historyText(ops), { isExact: true });
  return {
    path,
    [Symbol.dispose]: () => {
      folder?.[Symbol.dispose]();
      if (hasSecret) storeText(stored, historyText(hidden));
    },
  };
}

type AttemptParts = Pick<FinalCheckRequest, 'clock' | 'signal'> &
  Readonly<{ name: string; secrets: Secrets; limitMs: number }>;

/** Null: the command did not end in time. */
async function attempt(
  runs: CommandRuns<RunnableCommand>,
  script: string,
  { name, secrets, limitMs, clock, signal }: AttemptParts,
): Promise<CommandEnd | null> {
  const over = new AbortController();
  let end: CommandEnd | null = null;
  const execute: RunnableCommand['service']['execute'] = async (_words, _variables, stop) => {
    const { exit, ...printed } = await runScript(script, secrets, AbortSignal.any([stop, over.signal]));
    if (!stop.aborted) end = { exit, ...printed };
    return { exit: stop.aborted ? null : exit, output: printed.stdout + printed.stderr };
  };
  try {
    await Promise.race([
      runs.start({ template: '', name, path: '/bin/sh', service: { name: 'this machine', execute } }),
      clock.sleep(limitMs, AbortSignal.any([signal, over.signal])).catch(() => undefined),
    ]);
    await runs.kill('it did not end');
    return end;
  } finally {
    over.abort();
  }
}

/** A list with one object for each operation. All have the same fields, which docs/own-workloads.md describes. */
function historyText(ops: readonly Op[]): string {
  const lines = pairOps(ops.map((op, index) => ({ ...op, index }))).map((one) =>
    JSON.stringify({
      index: ops[one.invokeIndex]?.index,
      type: one.type,
      f: one.f,
      key: one.key,
      value: one.input ?? null,
      answer: one.output ?? null,
      error: one.error,
      process: one.process,
      node: one.answeredBy ?? one.node,
      start: one.invokeNs / 1e9,
      end: one.completeNs === null ? null : one.completeNs / 1e9,
    }),
  );
  return `[\n${lines.join(',\n')}\n]\n`;
}
