import { open, stat } from 'node:fs/promises';
import { firstErrorLine, isLowLevel, unindentedLog } from '#foundation';

/** A Go program that dies may print the stacks of all its goroutines. */
const tailBytesMax = 1_000_000;
const tailLengthMax = 8192;

/** Size of the log. */
export async function logSizeBytes(path: string): Promise<number> {
  return (await stat(path)).size;
}

/** The text of a log from `startBytes` on. */
export async function readLogFrom(path: string, startBytes: number): Promise<string> {
  const file = await open(path, 'r'); // without `using`, because the file system of Yarn's Plug'n'Play has no disposable handles
  try {
    const { size } = await file.stat();
    const buffer = Buffer.alloc(Math.max(0, size - startBytes));
    const { bytesRead } = await file.read(buffer, 0, buffer.length, startBytes);
    return buffer.subarray(0, bytesRead).toString();
  } finally {
    await file.close();
  }
}

/** The lines that the runtimes of Go, Java, Rust and Node print after the error that ended a program. */
const afterError =
  /^(\s|$|goroutine \d|created by |runtime stack:|\[signal |exit status \d|\.\.\.|[\w./*()[\]{}·-]+\(.*\)$|Node\.js v|\}$|stack backtrace:|note: )/;

/** A program in Java often catches the exception that ends it, and then logs a few lines, such as "Exiting with code 1". */
const javaFrame = /^\t(at |\.\.\. \d+ )/;
const farewellLinesMax = 3;
/** After its error, a program may report on its shutdown in so many lines of a low level. */
const shutdownLinesMax = 30;

/** The last lines of a log, at most `linesMax`, and none before `fromBytes`. If it ends with a stack trace, they are the lines up to the error. */
export async function logTail(path: string, linesMax: number, fromBytes = 0): Promise<string> {
  const text = await readLogFrom(path, Math.max(fromBytes, (await logSizeBytes(path)) - tailBytesMax));
  const lines = withoutTrace(unindentedLog(text.trimEnd().split('\n')));
  return endWithError(lines, linesMax).join('\n').slice(-tailLengthMax);
}

/** The last lines. If a report of the shutdown has pushed the error out of them, that takes the place of the first. */
function endWithError(lines: readonly string[], linesMax: number): readonly string[] {
  const last = lines.slice(-linesMax);
  const end = lines.findLastIndex((line) => !isLowLevel(line)) + 1;
  if (firstErrorLine(last) >= 0 || lines.length - end > shutdownLinesMax) return last;
  const before = lines.slice(Math.max(0, end - linesMax), end);
  const error = before[firstErrorLine(before)];
  return error === undefined ? last : [error, ...last.slice(1)];
}

function withoutTrace(lines: readonly string[]): readonly string[] {
  const error = lines.findLastIndex((line) => !afterError.test(line));
  if (error !== -1 && lines.length - error > 2) return lines.slice(0, error + 1);
  const traceEnd = lines.findLastIndex((line) => javaFrame.test(line)) + 1;
  const farewell = lines.slice(traceEnd);
  if (traceEnd === 0 || farewell.length === 0 || farewell.length > farewellLinesMax) return lines;
  const cause = lines.slice(0, traceEnd).findLast((line) => !afterError.test(line));
  return cause === undefined ? lines : [cause, ...farewell];
}
