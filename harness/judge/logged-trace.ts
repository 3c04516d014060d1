import type { StackFrame } from '#simulator';

/** How a runtime prints a stack. `trace` cuts it out of the text below its error, and `foreign` matches the frames of the runtime itself. */
type Format = Readonly<{ trace: RegExp; frame: RegExp; foreign: RegExp }>;

export const goForeign: RegExp =
  /^ *(?:panic\(|(?:runtime|internal|sync|reflect|bytes|strings|slices|maps|sort|log|fmt|net|os|io|bufio|encoding|container)[./]|\S*(?:go\.uber\.org|google\.golang\.org)\/)/;
const goFrames = {
  frame: /^ *(?<name>\S+)\([^()\n]*\)\n\s+(?<file>.+?):(?<line>\d+)/gm,
  foreign: goForeign,
};

const formats: readonly Format[] = [
  // A handler that panics again stands above the first panic.
  { trace: /^(?:.*\n){0,40}?goroutine \d+ .*\[running.*\n(?:(?:.+\n)*panic\(.*\n.*\n)?((?:.+\n)+)/, ...goFrames },
  { trace: /^(?:Read|Write) at .*\n((?: .+\n)+)/, ...goFrames },
  // Java
  {
    trace: /^(?:\S.*\n)?((?:\tat .+\n)+)/,
    frame: /at (?:\S*\/)?(?<name>[^\s(]+)\((?:(?<file>[^:)]+):(?<line>\d+))?/g,
    foreign: /^at (?:\S*\/)?(?:javax?|jdk|sun|com\.sun|kotlin|scala)\./,
  },
  // Node
  {
    trace: /^((?: +at .+\n)+)/,
    frame: /at (?:async )?(?:(?<name>.+?) \()?(?<file>.+?):(?<line>\d+):\d+/g,
    foreign: /[ (]node:/,
  },
  // Rust
  {
    trace: /^(?:.*\n){0,4}?stack backtrace:\n((?: .+\n)+)/,
    frame: /^ +\d+: +(?:0x\w+ - )?(?<name>.+?)(?:::h[\da-f]{16})?\n(?: +at (?<file>.+?):(?<line>\d+))?/gm,
    foreign: /[ <&](?:std|core|alloc|tokio)::|[:-] (?:rust_|_|<unknown>)|\/rustc\//,
  },
  // Sanitizers
  {
    trace: /^(?:.*\n){0,4}?((?: +#\d+ .+\n)+)/,
    frame: /#\d+ (?:0x\w+ in )?(?<name>[A-Za-z_][^\s(]*).*?(?: (?<file>\S+?):(?<line>\d+).*)?$/gm,
    foreign: /^#\d+ (?:0x\w+ in )?(?:_|std::|operator )|sanitizer|libc\.so/,
  },
];

/** Python prints its stack above the error, and the innermost frame last. */
const python: Format = {
  trace: /Traceback \(most recent call last\):\n((?: .*\n)+)$/,
  frame: /File "(?<file>.+)", line (?<line>\d+), in (?<name>.+)/g,
  foreign: /\/lib\/python[\d.]+\/(?!(?:site|dist)-packages)|"<frozen /,
};

/** A trace is searched in this many lines on each side of its error. */
export const traceLinesMax = 200;
const framesMax = 12;

/** The program's own frames in the stack trace that belongs to the error in line `at`, the innermost first. Empty: it has no trace. Pure. */
export function loggedTrace(lines: readonly string[], at: number): readonly StackFrame[] {
  const textOf = (from: number, to: number): string => `${lines.slice(Math.max(0, from), to).join('\n')}\n`;
  const below = textOf(at + 1, at + traceLinesMax);
  const traces = [
    framesIn(textOf(at - traceLinesMax, at), python).toReversed(),
    ...formats.map((format) => framesIn(below, format)),
  ];
  const frames = traces.find((one) => one.length > 0) ?? [];
  return frames.filter(({ name }, depth) => name !== frames[depth - 1]?.name).slice(0, framesMax);
}

function framesIn(text: string, { trace, frame, foreign }: Format): readonly StackFrame[] {
  return [...(trace.exec(text)?.[1] ?? '').matchAll(frame)]
    .filter(([whole]) => !foreign.test(whole))
    .map(({ groups }): Partial<Record<string, string>> => groups ?? {})
    .map(({ name = '<anonymous>', file, line }) => ({
      name,
      ...(file !== undefined && { file: file.replace(/^.*\//, ''), line: Number(line) }),
    }));
}
