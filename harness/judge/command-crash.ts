import type { CommandEnd } from '#interfaces';

type Printed = Pick<CommandEnd, 'stdout' | 'stderr'>;

/** The stacks of Python, Node, Java, .NET, Go, Ruby and Lua. */
const stack =
  /^Traceback \(most recent|^\s+File ".*", line \d|^\s+at (.*[^\s\d]\d*:\d+:\d+\)?$|\S+\.\S+\(.*\))|^goroutine \d+ \[|^\S+:\d+:in [`']|^stack traceback:/;
const noProgram =
  /^\S+: (line )?\d+: .*(not found|No such file or directory|Permission denied)$|^\S+: can't open file /;
const noConnection =
  /connection (refused|reset|timed out)|\bECONN[A-Z]+|(could not|couldn't|cannot|can't|unable to|failed to) connect\b|(remote end|server) closed (the )?connection|connection to server .*failed|<urlopen error|\bfetch failed$|^timed out$|^HTTP Error 5\d\d|^curl: \(/i;
/** A count, as in "1 error", is the summary of a check that has worked. */
const complaint =
  /(?<!(^|\s)1 )(error|exception)\b|\b(fatal|panic|cannot|can't|could not|couldn't|unable to|failed to|not found|no such|denied|killed|timed out|timeout|deadline exceeded|unreachable|unavailable)\b|\bline \d+[:.]|^curl: |: EOF$/i;
const warning = /warn(ing)?\b/i;
/** Perl prints these lines after the one with the cause. */
const afterCause = /^(BEGIN failed--|Compilation failed in require)/;

/**
 * The line which shows that a command has failed by itself; null: there is none. Many languages end with status 1 after an uncaught error,
 * so the status does not tell. Warnings and notes on standard error are no such sign.
 */
export function crashLineOf(end: Printed): string | null {
  const complaints = loggedLines(end).filter(isComplaint);
  const cause = complaints.findLast((line) => !afterCause.test(line)) ?? complaints[0];
  return sureCrashLineOf(end) ?? cause?.trim() ?? connectionFailureIn(end.stdout);
}

/** The same for the signs that count even after status 0, which a pipeline or a script has if only its last command succeeds. */
export function sureCrashLineOf(end: Printed): string | null {
  const streams = [loggedLines(end), end.stdout.split('\n')];
  const withStack = streams.find((lines) => lines.some((line) => stack.test(line)));
  const found =
    withStack === undefined
      ? loggedLines(end).find((line) => noProgram.test(line))
      : (withStack.findLast(isComplaint) ?? withStack.findLast((line) => line.trim() !== ''));
  return found?.trim() ?? null;
}

/** The first line that reports a failed connection; null: there is none. */
export function connectionFailureIn(text: string): string | null {
  const found = text.split('\n').find((line) => noConnection.test(line));
  return found?.trim() ?? null;
}

function loggedLines({ stderr }: Printed): readonly string[] {
  return stderr.split('\n').filter((line) => !warning.test(line));
}

function isComplaint(line: string): boolean {
  return /^\S/.test(line) && (complaint.test(line) || noConnection.test(line));
}
