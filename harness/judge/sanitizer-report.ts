/** Reads the reports of the sanitizers of GCC and Clang, and of Go's race detector. */
import type { StackFrame } from '#simulator';
import { goForeign } from './logged-trace.ts';

/** `what`: such as `data race` or `heap-use-after-free`. `variable`: the global one that it is about. */
export type SanitizerReport = Readonly<{ what: string; variable?: string; sides: readonly Side[] }>;

/** A stack that takes part in the bug, with the program's own frames. `deed`: such as `write` or `freed`; empty: it is not told. */
type Side = Readonly<{ deed: string; frames: readonly StackFrame[] }>;

const opening =
  /WARNING: DATA RACE$|(?:ERROR|WARNING): \w+Sanitizer: (?<words>.*)|(?<place>[^\s/]+:\d+):\d+: runtime error: (?<behavior>.*)/;
const closing = /SUMMARY: \w+Sanitizer|(?:^| )={18}$/;
const sideHeading =
  /\b(read|write) (?:of size \d+ )?at 0x\w+ (?:by|thread) |\b(freed) by thread |\bMutex \w+ (acquired) here /i;
/** These stacks only tell where memory, a thread or a mutex comes from. */
const otherHeading = / (?:at|here|frame|sleep):?$|\b(?:allocated|acquired) by .*:$|\bvalue was created by /;
const runtimeCode =
  /libsanitizer\/|compiler-rt\/|\blib(?:c|pthread|stdc\+\+|c\+\+|(?:a|t|l|ub)san)\.so|\/include\/(?:c\+\+|(?:[\w-]+\/)?bits)\/|\/rustc\/|\bsysdeps\/|\boperator (?:new|delete)/;
/** Clang links its copies of the C library's functions into the program. */
const runtimeFunction =
  /^(?:__|(?:std|core|alloc)::|pthread_|(?:_start|start_thread|clone3?|free|(?:m|c|re)alloc|(?:mem|strn?)(?:cpy|move|set|cmp|len|dup|cat|chr))$)/;
/** A stack of Go has two lines for each frame. */
export const reportLinesMax = 5000;
const framesMax = 12;
const recursionMin = 8;

/** The report that begins in the first line. Undefined: it is no report of a sanitizer. Pure. */
export function sanitizerReport(lines: Iterable<string>): SanitizerReport | undefined {
  const [first = '', ...body] = linesOfReport(lines);
  const found: Partial<Record<string, string>> | undefined = opening.exec(first)?.groups;
  if (found === undefined) return undefined;
  const { words = 'data race', place, behavior } = found;
  const sides = sidesIn(body);
  if (place !== undefined && behavior !== undefined) {
    const what = behavior.replaceAll(/: .*| (?:(?:for|of|to) )?type '.*|(?<!\S)-?\d[\w.+-]* ?/g, '').trim();
    return { what, sides: sides.length > 0 ? sides.slice(0, 1) : [{ deed: '', frames: [{ name: place }] }] };
  }
  const what = words.replace(/(?: on (?:unknown |address |0x|vptr)| \(|:| 0x).*/, '');
  const [, variable] = /Location is global '([A-Za-z_][\w:]*)/.exec(body.join('\n')) ?? [];
  return { what, ...(variable !== undefined && { variable }), sides };
}

function* linesOfReport(lines: Iterable<string>): Generator<string> {
  let first: string | undefined;
  for (const line of lines) {
    if (first === undefined ? !opening.test(line) : opening.test(line) || closing.test(line)) return;
    // Undefined behavior has no closing line. Only a note with some bytes may stand before its stack.
    if (first?.includes(': runtime error: ') === true && !/#\d+ |: note: |^ /.test(line)) return;
    first ??= line;
    yield line;
  }
}

/** Other threads may log between the lines, and a wrapper may put words before each. */
function sidesIn(lines: readonly string[]): readonly Side[] {
  const untitled = { deed: '', frames: [] as StackFrame[] };
  const sides: Side[] = [];
  let frames = untitled.frames;
  for (const [at, line] of lines.entries()) {
    const deed = sideHeading.exec(line)?.slice(1).join('').toLowerCase();
    const frame = nativeFrame(line) ?? goFrame(line, lines[at + 1] ?? '');
    if (frame !== null) frames.push(frame);
    else if (deed !== undefined || otherHeading.test(line)) frames = [];
    if (deed !== undefined) sides.push({ deed, frames });
  }
  return [...(untitled.frames.length > 0 ? [untitled] : []), ...sides].map((side) => ({
    ...side,
    frames: shortened(side.frames, side === untitled && side.frames.length > 200),
  }));
}

/** An endless recursion may overflow in any function, so its own functions stand for it, by name. */
function shortened(frames: readonly StackFrame[], isEndless: boolean): readonly StackFrame[] {
  const isRecursive = ({ name }: StackFrame): boolean =>
    frames.filter((one) => one.name === name).length >= recursionMin;
  return (
    isEndless ? frames.filter(isRecursive).toSorted((a, b) => (String(a.name) < String(b.name) ? -1 : 1)) : frames
  )
    .filter(({ name }, depth, all) => name !== all[depth - 1]?.name)
    .slice(0, framesMax);
}

/** Null: it is no frame of the program's own. Code without symbols is named by its offset, such as `kv+0x124c`. */
function nativeFrame(text: string): StackFrame | null {
  const [, rest] = / #\d+ (?:0x\w+ +(?:in )?|(?=.*\+0x))(.*?)(?: \(BuildId: \w+\))?$/.exec(text) ?? [];
  if (rest === undefined || runtimeCode.test(rest)) return null;
  const [, symbol = '', file, line, offset] =
    /^(.*?)(?: (?:\S*\/)?([^\s/:]+):(\d+)(?::\d+)?| <null>| [^\s()]+\.\w+(?::\?)?)? ?(?:\((?:\S*\/)?([^\s/]+\+0x\w+)\))?$/.exec(
      rest,
    ) ?? [];
  const name = bareName(symbol) || offset;
  if (name === undefined || runtimeFunction.test(name)) return null;
  return { name, ...(file !== undefined && { file, line: Number(line) }) };
}

/** A name without its types, and without the suffixes that change from build to build. */
function bareName(symbol: string): string {
  const shorter = symbol.replace(/^<([\w:]+) as [^<>]*>/, '$1').replaceAll(/<[^<>]*>|\([^()]*\)| const\b/g, '');
  if (shorter !== symbol) return bareName(shorter);
  return symbol
    .trim()
    .replaceAll(/^(?:.* )?(?:::)?|::h[\da-f]{16}$|\.(?:part|isra|constprop|cold|llvm).*|(?:#|\$_)\d+/g, '');
}

function goFrame(text: string, next: string): StackFrame | null {
  const [, name] = / (\S+)\(\)$/.exec(text.replace(/(?<=\w)\[.*\]/, '')) ?? [];
  const [, file, line] = /([^\s/]+):(\d+) \+0x\w+$/.exec(next) ?? [];
  if (name === undefined || file === undefined || file === '<autogenerated>') return null;
  return goForeign.test(name) || /^(?:syscall|math|time|strconv)[./]|\.(?:go|defer)wrap\d+$/.test(name)
    ? null
    : { name, file, line: Number(line) };
}
