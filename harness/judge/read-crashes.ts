import { orElse, unindentedLog } from '#foundation';
import { LogLines } from '#harness/stored';
import type { CollectedNode } from '#interfaces';
import type { CrashStack } from '#simulator';
import { earlierMessages } from '#upgrade';
import { type Crash, type CrashSources, crashKey, crashOf, sanitizerText, shellStatus } from './crash.ts';
import { loggedTrace, traceLinesMax } from './logged-trace.ts';
import type { RunFacts } from './run-facts.ts';
import { reportLinesMax, type SanitizerReport, sanitizerReport } from './sanitizer-report.ts';

/** The report of a runtime or a sanitizer in a log. `row`: that of its finding. `line` counts from 1. */
export type LoggedCrash = Crash & Readonly<{ row: string; node: string; line: number; atMs: number | null }>;

type NodeExit = RunFacts['unexpectedExits'][number];

/** The crash of a child is reported after a wait for the end of its wrapper. */
const reportedWithinNs = 150e6;
/** A message counts as written just before a crash within this time. Real nodes also take time to die. */
const recentMs = { simulated: 50, real: 2000 } as const;
/** A Go program that dies may print the stacks of all its goroutines. */
const linesMax = 20_000;
/** Sanitizers exit with these under `halt_on_error=1`. */
const haltStatus = { undefined: 1, race: 66 } as const;

/** Adds what the logs and the simulator's stacks say about each crash. The log of a node without a crash is not read. */
export function withCrashes(
  facts: RunFacts,
  files: readonly Pick<CollectedNode, 'node' | 'log'>[],
  stacks: readonly CrashStack[],
): RunFacts {
  const crashes = new Map<NodeExit, Crash>();
  const logged = new Map<string, LoggedCrash>();
  const nodes = files.map(({ node }) => node);
  for (const node of new Set([...nodes, ...facts.unexpectedExits.map((one) => one.node)])) {
    const exits = facts.unexpectedExits.filter((one) => one.node === node);
    const reports = facts.system.findings.flatMap(({ row, lines = [], ...one }) =>
      one.node === node ? lines.map((line) => ({ row, line })) : [],
    );
    if (exits.length + reports.length === 0) continue;
    using log = orElse(() => new LogLines(files.find((one) => one.node === node)?.log ?? ''), null);
    for (const [place, exit] of exits.entries()) {
      const stack = stackOf(
        exit,
        stacks.filter(({ atNs }) => atNs > (exits[place - 1]?.atNs ?? Number.NEGATIVE_INFINITY)),
      );
      const atNs = stack?.atNs ?? exit.atNs;
      const withinMs = facts.simulation === undefined ? recentMs.real : recentMs.simulated;
      const crash = namedCrash(exit, { stack, ...(log && linesUntil(log, atNs, withinMs)) }, [...crashes.values()]);
      const sanitizer =
        log &&
        fatalReport(
          exit,
          log,
          reports.map(({ line }) => line - 1),
          withinMs,
        );
      crashes.set(exit, { ...crash, ...(sanitizer && { sanitizer }) });
    }
    for (const { row, line } of reports) {
      if (log === null) break;
      const crash = reportedIn(log, line - 1);
      const key = JSON.stringify([
        node,
        row,
        crashKey(crash, nodes),
        crash.sanitizer && sanitizerText(crash.sanitizer),
      ]);
      if (!logged.has(key)) logged.set(key, { ...crash, row, node, line, atMs: log.atMs(line - 1) });
    }
  }
  return {
    ...facts,
    unexpectedExits: facts.unexpectedExits.map((exit) => ({ ...exit, crash: crashes.get(exit) ?? crashOf(exit) })),
    ...(logged.size > 0 && { loggedCrashes: [...logged.values()] }),
  };
}

/** The crash, with the other messages that entries of `known` may have for it. */
function namedCrash(exit: NodeExit, sources: CrashSources, others: readonly Crash[]): Crash {
  const { lines } = sources;
  if (lines === undefined) return crashOf(exit, sources);
  const crash = crashOf(exit, { ...sources, lines: unindentedLog(lines) });
  const messageOf = (logTail: string): string => crashOf({ ...exit, logTail }, sources).message;
  // The lines may have the error of the crash before.
  const messages = earlierMessages(lines, exit.logTail, messageOf).filter(
    (message) => message !== crash.message && (message === '' || others.every((other) => other.message !== message)),
  );
  return messages.length === 0 ? crash : { ...crash, earlierMessages: messages };
}

/** A wrapper ends after its server, and may do so with another status. */
function stackOf({ node, exit, atNs }: NodeExit, stacks: readonly CrashStack[]): CrashStack | undefined {
  if (exit === undefined || atNs === undefined) return undefined;
  const near = stacks.filter(
    (one) => one.node === node && one.atNs <= atNs + 1e6 && one.atNs >= atNs - reportedWithinNs,
  );
  return (
    near.find(({ status }) => status === shellStatus(exit)) ??
    near.find(({ signal }) => signal !== null && 'code' in exit)
  );
}

function linesUntil(
  log: LogLines,
  atNs: number | undefined,
  withinMs: number,
): Readonly<{ lines: readonly string[]; recentFrom: number }> {
  const isTimed = log.times !== null && atNs !== undefined;
  const end = endAt(log, atNs);
  const from = Math.max(0, end - linesMax);
  return { lines: log.texts(from, end), recentFrom: isTimed ? log.firstAfter(atNs / 1e6 - withinMs) - from : 0 };
}

/** The last lines may have been sampled after the exit. */
function endAt(log: LogLines, atNs: number | undefined): number {
  return log.times === null || atNs === undefined
    ? log.count
    : log.firstAfter(atNs / 1e6 + 1 + (log.times.lateMs ?? 0));
}

/** The report with which a sanitizer has ended the node. Most reports end nothing, and a later crash is a bug of its own. */
function fatalReport(
  { exit, logTail, atNs }: NodeExit,
  log: LogLines,
  starts: readonly number[],
  withinMs: number,
): SanitizerReport | undefined {
  const end = endAt(log, atNs);
  const start = Math.max(...starts.filter((line) => line < end));
  if (start < 0 || exit === undefined) return undefined;
  const [aborted] = /==\d+==(?=ABORTING(?:\n.*Aborted.*)?\s*$)/.exec(logTail) ?? [];
  const [first, status, tail] = [log.text(start), shellStatus(exit), logTail.trimEnd()];
  const isRecent = atNs === undefined || atNs / 1e6 - (log.atMs(start) ?? atNs) <= withinMs;
  const isFatal = first.includes(': runtime error: ')
    ? status === haltStatus.undefined && isRecent && /(?:: runtime error:| #\d+|SUMMARY:) .*$/.test(tail)
    : (aborted !== undefined && first.includes(aborted)) || (status === haltStatus.race && /={18}$/.test(tail));
  return isFatal ? sanitizerReport(linesFrom(log, start)) : undefined;
}

function reportedIn(log: LogLines, line: number): Crash {
  const from = Math.max(0, line - traceLinesMax);
  const sanitizer = sanitizerReport(linesFrom(log, line));
  return {
    signal: null,
    frames: loggedTrace(log.texts(from, line + traceLinesMax), line - from),
    message: log.text(line).trim(),
    ...(sanitizer && { sanitizer }),
  };
}

function* linesFrom(log: LogLines, start: number): Generator<string> {
  for (let line = start; line < Math.min(log.count, start + reportLinesMax); line++) yield log.text(line);
}
