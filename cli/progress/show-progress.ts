import { sendResult, sendsResults } from '#harness/run';
import { say } from '../print.ts';
import { CommandProgress } from './command-progress.ts';
import { LiveLine } from './live-line.ts';
import { eventLines, stepLine } from './progress-lines.ts';
import { watchWrites } from './watch-writes.ts';

/** A log gets a line after this time without one. */
const silenceMsMax = 10_000;
const lookEveryMs = 500;
const sendEveryMs = 1000;

let current = new CommandProgress('', () => 0);
let isLive = false;

/** The progress of the command that this process runs. */
export function commandProgress(): CommandProgress {
  return current;
}

/** Prints an event that the user has to see, in a log and on a terminal. */
export function sayEvent(line: string): void {
  say(eventLines(line));
}

/** Prints a step in a log. A terminal shows it only until the next one. */
export function logStep(line: string): void {
  if (isLive) current.show({ doing: line });
  else say(stepLine(line));
}

/** Prints a line that only a log needs, because the line on a terminal has the same facts. */
export function logOnly(line: string): void {
  if (!isLive) say(stepLine(line));
}

/**
 * Shows the progress of a command until the result is disposed: on a terminal as one line that updates, and in a log as a line whenever it has
 * long been silent. Both go to stderr, because stdout is for results. A parent that has asked for results gets the progress too.
 */
export function showProgress(name: string): Disposable {
  const progress = new CommandProgress(name, () => performance.now());
  current = progress;
  const stack = new DisposableStack();
  if (sendsResults()) stack.use(sendProgress(progress));
  const { isTTY, columns } = process.stderr;
  // Some terminals report no width, or cannot move the cursor.
  isLive = isTTY && columns > 0 && process.env['TERM'] !== 'dumb';
  stack.defer(() => void (isLive = false));
  if (isLive) {
    const lineOf = (): string => progress.line(process.stderr.columns - 1);
    stack.use(new LiveLine(lineOf, { terminal: process.stderr, other: process.stdout }));
    return stack;
  }
  let writtenMs = performance.now();
  stack.use(watchWrites(process.stderr, () => void (writtenMs = performance.now())));
  const timer = setInterval(() => {
    if (performance.now() - writtenMs >= silenceMsMax) say(progress.line());
  }, lookEveryMs).unref();
  stack.defer(() => clearInterval(timer));
  return stack;
}

function sendProgress(progress: CommandProgress): Disposable {
  let sent = '';
  return setInterval(() => {
    const parts = progress.partsForParent;
    if (parts.join() !== sent) void sendResult({ kind: 'progress', parts });
    sent = parts.join();
  }, sendEveryMs).unref();
}
