import { isObject, jsonOrNull } from './json-value.ts';

/** The words with which runtimes end a program, and then the words that programs also log while they keep running. */
const signs = [
  /panicked at |^terminate called /,
  /\b(panic(ked)?|fatal|uncaught|unhandled|assert(ion)?|abort(ed)?|segmentation fault|sigsegv)\b/i,
  /^[\w.$]*(Error|Exception)(:| in thread)/,
  /error\b|exception\b/i,
];

/** Stack frames, quoted source code, and the remark of a shell. */
const context = /^\s|^throw |^Aborted(?: \(core dumped\))?$/;

/** The index of the line that most likely starts the report of a crash; -1: no line names an error. */
export function firstErrorLine(lines: readonly string[]): number {
  const found = signs.map((sign) => lines.findIndex((line) => sign.test(line) && !context.test(line)));
  return found.find((at) => at >= 0) ?? -1;
}

/** The message that begins in a line. Rust and C++ continue it in the next one. */
export function messageAt(lines: readonly string[], at: number): string {
  const [line = '', next = ''] = [lines[at], lines[at + 1]];
  return line.endsWith(':') || /^\s+what\(\):/.test(next) ? `${line} ${next.trim()}`.trimEnd() : line;
}

/** Whether a line has words that programs do not log while they keep running. */
export function isFatalLine(line: string): boolean {
  return signs.slice(0, -1).some((sign) => sign.test(line));
}

export function isLowLevel(line: string): boolean {
  return /"level":"(info|debug)"|\b(lvl|level)=(info|debug)|\[(INFO|DEBUG|INF|DBG|(\w+ )?info|debug)\]|(^|\s)(INFO|DEBUG)\s/.test(
    line,
  );
}

/** A log line without its time stamp; of a line in JSON, the message and the error. */
export function gistOfLine(line: string): string {
  const fields = line.startsWith('{') ? jsonOrNull(line) : null;
  const words = isObject(fields)
    ? ['msg', 'message', 'error', 'err'].map((name) => fields[name]).filter((one) => typeof one === 'string')
    : [];
  if (words.length > 0) return words.join(': ');
  return line
    .replace(/^(?:ts=|time="?|\[)?\d{4}[-/]\d\d[-/]\d\d[T ]\d\d:\d\d:\d\d[\d.,]*(?:Z|[+-]\d\d:?\d\d)?["\]]?\s*/, '')
    .trim();
}
