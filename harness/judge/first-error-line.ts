/** The words with which runtimes end a program, and then the words that programs also log while they keep running. */
const signs = [
  /panicked at /,
  /\b(panic(ked)?|fatal|uncaught|unhandled|assert(ion)?|abort(ed)?|segmentation fault|sigsegv)\b/i,
  /^[\w.$]*(Error|Exception)(:| in thread)/,
  /error\b|exception\b/i,
];

/** Stack frames and quoted source code. */
const context = /^\s|^throw /;

/** The index of the line that most likely starts the report of a crash; -1: no line names an error. */
export function firstErrorLine(lines: readonly string[]): number {
  const found = signs.map((sign) => lines.findIndex((line) => sign.test(line) && !context.test(line)));
  return found.find((at) => at >= 0) ?? -1;
}

/** Returns the text of that line. If it ends in a colon, as in Rust, the next line has the message and is added. */
export function firstError(lines: readonly string[]): string | undefined {
  const at = firstErrorLine(lines);
  const line = lines[at];
  return line?.endsWith(':') === true ? `${line} ${lines[at + 1]?.trim() ?? ''}`.trimEnd() : line;
}
