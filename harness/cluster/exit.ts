import { constants } from 'node:os';
import type { Exit, UnexpectedExit } from '#interfaces';
import { changesMembers, mayFailMappedFiles } from '#nemesis';

/** How the harness ended a node's process. */
export type AskedEnd = 'none' | 'kill' | 'stop';

/** A program sends these to itself to stop on purpose. If a sanitizer or a runtime did, the log shows it. */
const abortSignals = ['SIGABRT', 'SIGTRAP'] as const;
const bugSignals = ['SIGSEGV', 'SIGILL', 'SIGFPE'] as const;
/** An image or a service may name another one than SIGTERM. */
const stopSignals = ['SIGTERM', 'SIGINT', 'SIGQUIT', 'SIGHUP', 'SIGUSR1', 'SIGUSR2', 'SIGPWR'] as const;

/** Whether `exit` is the expected result of that end. `stopCodes`: as in `System`. */
export function isAskedEnd(asked: AskedEnd, exit: Exit, stopCodes?: readonly number[]): boolean {
  if (asked === 'none' || isOutOfMemory(exit)) return false;
  if ('signal' in exit) return exit.signal === 'SIGKILL' || (asked === 'stop' && isBy(exit, stopSignals));
  return (
    asked === 'stop' && (stopCodes?.includes(exit.code) ?? !isBy(exit, [...abortSignals, ...bugSignals, 'SIGBUS']))
  );
}

/** Whether a node may end in this way under `faults`, which make it meet errors. They are words such as `disk:full`. */
export function isExcusedEnd(faults: readonly string[], exit: Exit): boolean {
  if (faults.length === 0 || isBy(exit, bugSignals) || isOutOfMemory(exit)) return false;
  return !isBy(exit, ['SIGBUS']) || faults.some(mayFailMappedFiles);
}

/** The last lines that a failed assertion or a panic leaves in C, Python, Java, JavaScript, Rust and Go, or in a program's own words. */
const panicLines =
  /\b(?:[Aa]ssert(?:ion)?|ASSERT(?:ION)?)\b.* (?:failed|FAILED)|\bAssertionError\b|panicked at |\bPANIC\b(?!["'=-])|(?:^|[\] ])panic: (?!false|true|on\b|off\b)|"level": ?"panic"|RUST_BACKTRACE|^\s*\S+\.go:\d+ \+0x/m;

/**
 * Whether an exit is a crash that `faults` do not excuse, because they only change the members. A member that leaves or joins may give up
 * with an error, but it has met no failing device, so it may not abort.
 */
export async function isCrashOfMember(
  faults: readonly string[],
  exit: Exit,
  logTail: () => Promise<string>,
): Promise<boolean> {
  if (!faults.every((fault) => changesMembers({ kind: fault.replace(/:.*/, '') }))) return false;
  return (
    isBy(exit, abortSignals) || ('code' in exit && exit.code > 0 && exit.code < 128 && panicLines.test(await logTail()))
  );
}

/** Whether a server may end in this way after a SIGTERM that it handles: with a status, and without a sign of a crash. */
export function mayAnswerSigterm({ exit, logTail }: Pick<UnexpectedExit, 'exit' | 'logTail'>): boolean {
  return exit !== undefined && 'code' in exit && isAskedEnd('stop', exit) && !panicLines.test(logTail);
}

/** Whether a shell has not found a program, or may not run it. */
export function isMissingProgram(exit: Exit): boolean {
  return 'code' in exit && [126, 127].includes(exit.code);
}

/** Whether a program has chosen this status. A shell uses the others for a missing program and for signals. */
export function isOwnStatus(code: number): boolean {
  return code < 126 || code > 192;
}

function isOutOfMemory(exit: Exit): boolean {
  return 'memoryLimitBytes' in exit;
}

/** In a shell and in a container, the code after a signal is 128 plus its number. */
function isBy(exit: Exit, signals: readonly NodeJS.Signals[]): boolean {
  return signals.some((name) =>
    'signal' in exit ? exit.signal === name : exit.code === 128 + constants.signals[name],
  );
}
