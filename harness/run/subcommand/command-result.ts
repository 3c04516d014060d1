import type { RunOutcome } from '#foundation';
import type { CommandEvidence, Finding } from '#harness/judge';
import type { RunResults } from '#harness/report';
import type { KnownBug, SystemVersion } from '#interfaces';

/** What a command sends to the process that started it with `resultOfCommand`. `error`: it reached no verdict. */
export type CommandResult =
  | Readonly<{ kind: 'run'; results: RunResults }>
  | Readonly<{ kind: 'hunt'; report: HuntResult }>
  /** A hunt on a defined system that found nothing. If it finds a violation, it sends that run. */
  | Readonly<{ kind: 'empty-hunt'; verdict: RunOutcome; sentence: string }>
  | Readonly<{ kind: 'error'; sentence: string }>;

/** A result, the version of a system, the page of a hunt, findings, or what the command has shown. */
export type CommandMessage =
  | CommandResult
  | Readonly<{ kind: 'system'; system: SystemVersion }>
  /** The entries of `known` in its definition. */
  | Readonly<{ kind: 'listed'; entries: readonly KnownBug[] }>
  /** The files that the nodes of one run were seen to read. Only the trial of a search for a commit tells them. */
  | Readonly<{ kind: 'read'; paths: readonly string[] }>
  | Readonly<{ kind: 'page'; page: string }>
  /** What the command is doing, for the line of progress of its parent. The most telling part comes first. */
  | Readonly<{ kind: 'progress'; parts: readonly string[] }>
  | (Readonly<{ kind: 'evidence' }> & CommandEvidence)
  /** All findings so far. They count if the command does not reach its end. `isStored`: the journal of its night has them. */
  | Readonly<{ kind: 'found'; findings: readonly Finding[]; isStored: boolean }>
  /** Trouble of the machine that runs the test has spoiled one run. `by` is a part of a sentence, such as "the engine did not answer". */
  | Readonly<{ kind: 'spoiled'; by: string }>
  /** The command ends early, because it has got this signal, or each try of its run has. */
  | Readonly<{ kind: 'signal'; signal: string }>
  | Readonly<{ kind: 'findings'; findings: readonly Finding[] }>;

/** The part of a hunt's report that does not depend on the system. */
type HuntResult = Readonly<{
  verdict: RunOutcome;
  seeds: number;
  operations: number;
  failures: readonly Readonly<{ fingerprint: string; message: string; directory: string | null; command: string }>[];
}>;

/** Set for a command whose parent waits for results. Other parents, such as test runners, use the channel for their own messages. */
export const sendsResultsVariable = 'BALLOTPROOF_SENDS_RESULTS';

/** Whether the parent process has asked for results. */
export function sendsResults(): boolean {
  return process.env[sendsResultsVariable] !== undefined;
}

/**
 * Whether `stop` has cancelled this command, so that it must doubt its own verdict. Under a night or a certification it has not: only that parent
 * can tell a cancellation from the end of its time, so the doubt is the parent's.
 */
export function isCancelled(stop: AbortSignal): boolean {
  return stop.aborted && !sendsResults();
}

/** Sends a result to the parent process, if it has asked for results. */
export async function sendResult(result: CommandMessage): Promise<void> {
  if (!sendsResults()) return;
  await new Promise((resolve) => process.send?.(result, resolve) ?? resolve(null));
}

/** The verdict of a result, and the sentence that explains it. A hunt without failures has no sentence. */
export function verdictOfResult(result: CommandResult): Readonly<{ verdict: RunOutcome; sentence: string }> {
  if (result.kind === 'error') return { verdict: 'failed', sentence: result.sentence };
  if (result.kind === 'empty-hunt') return { verdict: result.verdict, sentence: result.sentence };
  if (result.kind === 'run') return { verdict: result.results.verdict, sentence: result.results.sentence };
  return { verdict: result.report.verdict, sentence: result.report.failures[0]?.message ?? '' };
}
