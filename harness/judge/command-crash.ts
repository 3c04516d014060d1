import type { CommandEnd } from '#interfaces';

/** The stacks of Python, Node, Java, .NET, Go, Ruby and Lua. */
const stack =
  /^Traceback \(most recent|^\s+File ".*", line \d|^\s+at \S.*(:\d+|\))$|^goroutine \d+ \[|^\S+:\d+:in [`']|^stack traceback:/;
const noConnection =
  /connection (refused|reset|timed out)|\bECONN[A-Z]+|(could not|couldn't|cannot|can't|unable to|failed to) connect\b/i;
const complaint =
  /(error|exception)\b|\b(fatal|panic|cannot|can't|could not|couldn't|unable to|failed to|not found|no such|denied|killed|timed out|timeout)\b|\bline \d+[:.]|^curl: /i;

/**
 * The line which shows that a command has failed by itself; null: there is none. Many languages end with status 1 after an uncaught error,
 * so the status does not tell. Warnings and notes on standard error are no such sign.
 */
export function crashLineOf({ stdout, stderr }: Pick<CommandEnd, 'stdout' | 'stderr'>): string | null {
  const [printed, logged] = [stdout.split('\n'), stderr.split('\n').filter((line) => !/warn/i.test(line))];
  const isComplaint = (line: string): boolean => /^\S/.test(line) && (complaint.test(line) || noConnection.test(line));
  const withStack = [logged, printed].find((lines) => lines.some((line) => stack.test(line)));
  const found =
    withStack === undefined
      ? (logged.findLast(isComplaint) ?? printed.find((line) => noConnection.test(line)))
      : (withStack.findLast(isComplaint) ?? withStack.findLast((line) => line.trim() !== ''));
  return found?.trim() ?? null;
}
