/** What a crash says about itself, and the words that stand for it in reports and in fingerprints. */

import { constants } from 'node:os';
import { stripVTControlCharacters } from 'node:util';
import { firstErrorLine, gistOfLine, isFatalLine, isLowLevel, maskedText, messageAt } from '#foundation';
import type { Exit, UnexpectedExit } from '#interfaces';
import { shortName } from '#nemesis';
import type { CrashStack, StackFrame } from '#simulator';
import { loggedTrace } from './logged-trace.ts';
import type { SanitizerReport } from './sanitizer-report.ts';

/** `signal`: the one that began it, whatever a handler did next. `message`: the program's own words about it; empty: it has none. */
export type Crash = Readonly<{
  signal: string | null;
  frames: readonly StackFrame[];
  message: string;
  /** The report that has announced it. It then names the crash. */
  sanitizer?: SanitizerReport;
  /** The other messages by which earlier releases may have named it (default: none). */
  earlierMessages?: readonly string[];
}>;

/** `lines`: the log up to the exit. Those from `recentFrom` on were written just before it. */
export type CrashSources = Readonly<{ stack?: CrashStack | undefined; lines?: readonly string[]; recentFrom?: number }>;

/** They come without a warning, so no earlier line of the log is about them. */
const faultSignals = ['SIGSEGV', 'SIGBUS', 'SIGFPE', 'SIGILL'] as const;
/** The functions that only end a program for their caller. */
const isHelper =
  /(?:(?:^|[_.:])(?:die|fatal|panic|abort|assert|bail)|Die|Fatal|Panic|Abort|Assert)(?:f|ln|ion)?(?![a-z])[^.:]*$|LogMessage/;
/** One function would not tell the callers of a helper apart, and three would split a bug by the ways that lead to it. */
const namingFrames = 2;
const placeFrames = 3;
const wordsMax = 16;
const unknownCode = 'unknown code';

/** The crash behind an exit. Without `sources` only the last lines of the log are known. Pure. */
export function crashOf(
  { exit, logTail }: Pick<UnexpectedExit, 'exit' | 'logTail'>,
  sources: CrashSources = {},
): Crash {
  const tail = logTail.trim().split('\n');
  const { stack, lines = tail, recentFrom = 0 } = sources;
  const { frames = [], signal = signalOf(exit) } = stack ?? {};
  const isFault = (name: string | null): boolean => faultSignals.some((one) => one === name);
  const placeOf = (line: string): number => lines.lastIndexOf(stripVTControlCharacters(line));
  const isRecent = (line: string): boolean => placeOf(line) < 0 || placeOf(line) >= recentFrom;
  if (isFault(signalOf(exit))) {
    const words = tail.at(-1) ?? '';
    const isAbort = stack === undefined && mayBeAbort(exit) && isFatalLine(words) && isRecent(words);
    return { signal, frames, message: isAbort ? messageAt(tail, tail.length - 1) : '' };
  }
  // A program that returns from `main` may have taken its time to shut down after its error.
  const isSudden = signal !== null || framesKey(frames) !== null;
  const own = isSudden ? tail.filter(isRecent) : tail;
  const [error, last] = [
    firstErrorLine(own),
    own.findLastIndex((line) => /^\S/.test(line) && !/^Aborted\b/.test(line)),
  ];
  for (const at of [last, error]) {
    const place = placeOf(own[at] ?? '\n');
    const logged = place < 0 ? [] : loggedTrace(lines, place);
    const isRust = own[error]?.includes('panicked at ') === true;
    if (logged.length > 0)
      return { signal: signalOf(exit), frames: logged, message: messageAt(own, isRust ? error : at) };
  }
  if (isFault(signal)) return { signal, frames, message: '' };
  const [errorLine = '', lastLine = ''] = [own[error], own[last]];
  const saysWhy = last >= 0 && isRecent(lastLine) && !isLowLevel(lastLine);
  const isError = error >= 0 && (isFatalLine(errorLine) || (signal === null && isRecent(errorLine)));
  return { signal, frames, message: isError ? messageAt(own, error) : saysWhy ? messageAt(own, last) : '' };
}

/** The first process of a container ignores its own SIGABRT, and `abort` then ends it with SIGSEGV. */
export function mayBeAbort(exit: Exit | undefined): boolean {
  return exit !== undefined && 'code' in exit && signalOf(exit) === 'SIGSEGV';
}

/**
 * What an exit shows without a stack. `isTelling`: these are the program's last words, which point to one place. SIGSEGV and SIGABRT count
 * as one, as in `mayBeAbort`. Pure.
 */
export function outwardSign(
  ended: Pick<UnexpectedExit, 'exit' | 'logTail'>,
  nodes: readonly string[],
): Readonly<{ words: string; isTelling: boolean }> {
  const signal = signalOf(ended.exit)?.replace('SIGSEGV', 'SIGABRT');
  const crash = crashOf(signal === undefined ? ended : { ...ended, exit: { signal } });
  const { words, functions } = crashKey(crash, nodes);
  const isTelling = functions !== null || isFatalLine(crash.message);
  const how = signal ?? (ended.exit && shellStatus(ended.exit));
  return { words: JSON.stringify(isTelling || signal === undefined ? [how, words, functions] : how), isTelling };
}

/** The status that a shell would report. */
export function shellStatus(exit: Exit): number {
  return 'code' in exit ? exit.code : 128 + constants.signals[exit.signal as NodeJS.Signals];
}

function signalOf(exit: Exit | undefined): string | null {
  if (exit === undefined || 'signal' in exit) return exit?.signal ?? null;
  return [...faultSignals, 'SIGABRT'].find((signal) => shellStatus({ signal }) === exit.code) ?? null;
}

/** Such as `SIGSEGV in post_send (peer.cc:212) < on_reply`. Without a function it is `status`. */
export function crashText(crash: Crash, status: string): string {
  if (crash.sanitizer !== undefined) return sanitizerText(crash.sanitizer);
  const frames = crashFrames(crash);
  return frames === null ? status : `${crash.signal ?? status} in ${frames}`;
}

export function crashFrames(crash: Crash): string | null {
  const frames = blamedFrames(crash);
  return frames.every(({ name }) => name === null) ? null : stackText(frames, 1);
}

/** The innermost frames of the program with their lines, without the helpers that only end it. Null: none has a name. */
export function crashPlace(crash: Crash): string | null {
  const frames = blamedFrames(crash, placeFrames);
  return frames.every(({ name }) => name === null) ? null : stackText(frames);
}

/** Such as `data race on hits: read in get (kv.c:6) < serve, and write in put (kv.c:8) < serve`. `isWhole`: with all frames. */
export function sanitizerText({ what, variable, sides }: SanitizerReport, isWhole = false): string {
  const texts = sides.map(({ deed, frames }) => {
    const stack = isWhole ? stackText(frames) : stackText(frames.slice(0, namingFrames), 1);
    return `${deed} in ${stack || unknownCode}`;
  });
  return `${what}${variable === undefined ? '' : ` on ${variable}`}${(sides[0]?.deed ?? '') === '' ? '' : ': '}${texts.join(', and ')}`;
}

/** As `crashKey`. Either access of a race may come first, and an increment is caught at its read or at its write. */
export function sanitizerKey({ what, variable, sides }: SanitizerReport): ReturnType<typeof crashKey> {
  // The name of a variable tells the uses of a helper apart better than its callers do.
  const depth = variable === undefined ? namingFrames : 1;
  const places = sides.map(({ frames }) => frames.slice(0, depth).map(stableName).join(' < ') || unknownCode);
  return {
    words: variable === undefined ? what : `${what} on ${variable}`,
    functions: places.every((place) => place === unknownCode) ? null : [...new Set(places)].toSorted().join(' and '),
  };
}

/** The innermost frame comes first, and the first `withLines` have their lines. */
export function stackText(frames: readonly StackFrame[], withLines: number = frames.length): string {
  const textOf = ({ name, file, line }: StackFrame, depth: number): string =>
    name === null
      ? `unnamed code of ${file}`
      : `${shortName(name)}${line === undefined || depth >= withLines ? '' : ` (${file}:${line})`}`;
  return frames.map(textOf).join(' < ');
}

/** The parts of a crash that another run, node or build keeps. Fingerprints are made from them. */
export function crashKey(
  crash: Crash,
  nodes: readonly string[],
): Readonly<{ words: string; functions: string | null }> {
  const functions = framesKey(blamedFrames(crash));
  const gist = gistOfLine(crash.message)
    .replace(/^.*thread '.*?' .*?(?=panicked at )|^Exception in thread ".*?"/, '')
    // C begins a failed assertion with the name of the program.
    .replace(/^\S+: \S+:\d+: (.*): (Assertion .*)/, functions === null ? '$2 $1' : '$2');
  // Quotes mostly hold the keys and values of one run.
  const text =
    functions === null || /assert|panicked|terminate/i.test(gist)
      ? gist
      : gist.replaceAll(/(?<![\w=])(["']).*?\1/g, '');
  const words = text.split(/\s+/).flatMap((part) => maskedText(part, nodes) || []);
  return { words: words.slice(0, wordsMax).join(' '), functions };
}

/** The line of the source at which it happened, such as `kv.c:250`. Only runs of the same build have equal ones. Null: it is unknown. */
export function sourceLineOf(crash: Crash): string | null {
  const { file, line } = blamedFrames(crash)[0] ?? {};
  return file === undefined || line === undefined ? null : `${file}:${line}`;
}

/** The names of the innermost functions, without the numbers of closures. Null: they point to no place. */
export function framesKey(frames: readonly StackFrame[]): string | null {
  const names = frames.slice(0, namingFrames).map(stableName);
  const [first = null] = names;
  return first === null || /^(?:\w+(?:\.|::))?main$/.test(first)
    ? null
    : names.filter((name) => name !== null).join(' < ');
}

function stableName({ name }: StackFrame): string | null {
  return name && shortName(name).replaceAll(/(\$|\.func|closure#)[\d.]*\d/g, '$1');
}

function blamedFrames({ frames, signal }: Crash, count = namingFrames): readonly StackFrame[] {
  const first =
    signal === 'SIGSEGV'
      ? 0
      : Math.max(
          0,
          frames.findIndex(({ name }) => !isHelper.test(name ?? '')),
        );
  return frames.slice(first, first + count);
}
