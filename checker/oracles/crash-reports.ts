import { stripVTControlCharacters } from 'node:util';

/** A line of a log that reports a bug. `what`: for example `a data race`. `text`: the words that show it. */
export type CrashReport = Readonly<{ what: string; text: string }>;

/** A mapped file on a broken or full disk causes it too. */
export const busError = 'a bus error';

/** An uncaught exception or a panic. */
export const runtimeError = 'a runtime error';

/** Recognizes the reports of runtimes, sanitizers and shells. Give the result each line of a log in turn; null: it is no report. */
export function crashReader(): (line: string) => CrashReport | null {
  let heading = '';
  return (line) => {
    const own = withoutPrefix(line);
    const before = heading;
    if (!/^\s/.test(own)) heading = own;
    else if (!heading.includes('\n')) heading += `\n${own}`;
    // Go names the signal of a runtime error in a second line, which is no further crash.
    if (own.startsWith('[signal SIGSEGV') && before.startsWith('panic: runtime error: ')) return null;
    for (const { what, pattern, after } of signs) {
      const text = pattern.exec(own)?.[0];
      if (text !== undefined && after?.test(before) !== false) return { what, text };
    }
    return null;
  };
}

/** Reports are short, and a long line must not slow the search down. */
const searchedLength = 500;
/** What wrappers put before each line: a time, `[name]` or `name |`. */
const prefix = /^(?:(?:\[[^\]]*\]:?|\d[\d\-/:.,TZ+]*|[\w.-]+ *\|) +)+(?=\S)/;

function withoutPrefix(line: string): string {
  return stripVTControlCharacters(line.slice(0, searchedLength)).replace(prefix, '');
}

/** `after` has to match the last line before that is not indented, together with the first indented line that follows it. */
type Sign = Readonly<{ what: string; pattern: RegExp; after?: RegExp }>;

const javaBugs = String.raw`java\.(?:lang|util)\.(?:(?:NullPointer|\w*IndexOutOfBounds|ClassCast|Arithmetic|ConcurrentModification)Exception|StackOverflowError)\b`;
const rustBugs =
  'called `Option::unwrap\\(\\)` on a `None` value|index out of bounds: the len|range (?:start|end) index \\d+ out of range|attempt to (?:\\w+ )+(?:with overflow|by zero)|null pointer dereference';

const runtimeErrors: readonly RegExp[] = [
  // Go. Its HTTP server survives the panic of a handler.
  /^(?:\t?panic|http2?: panic serving \S+): (?:runtime error: |assignment to entry in nil map|interface conversion: |(?:close of|send on) (?:closed|nil) channel).*/,
  /^fatal error: (?:all goroutines are asleep|stack overflow|sync: |checkptr: |unexpected signal).*/,
  // Java. Healthy servers log such exceptions and go on, so only one that ends a thread counts.
  new RegExp(`^Exception in thread ".*" ${javaBugs}.*`),
  // Rust
  new RegExp(`^thread '.*' .*panicked at '(?:${rustBugs}).*`),
  /^thread '.*' .*has overflowed its stack/,
  // Python
  /^(?:AttributeError: 'NoneType' object|TypeError: (?:'NoneType' object|cannot unpack non-iterable NoneType)|(?:UnboundLocal|Name|ZeroDivision)Error: ).*/,
  // JavaScript
  /^(?:Uncaught )?(?:TypeError: (?:Cannot (?:read|set|destructure) propert.* (?:null|undefined)|\S+ is not a function)|ReferenceError: |RangeError: Maximum call stack).*/,
  // C++ and C#
  /^terminate called after throwing an instance of 'std::(?:out_of_range|length_error|bad_(?:optional_access|variant_access|function_call|cast))'/,
  /^pure virtual method called$/,
  /^Unhandled exception\. System\.(?:NullReference|IndexOutOfRange|InvalidCast|DivideByZero)Exception.*/,
];

/** Most patterns begin at the start of the line, because servers also quote these words and the values of clients. */
const signs: readonly Sign[] = [
  {
    what: 'a data race',
    pattern: /^(?:WARNING: (?:DATA RACE$|ThreadSanitizer: data race)|fatal error: concurrent map .*)/,
  },
  // A leak harms no client, and `ABRT` is the program's own `abort`. `BUS` is a bus error.
  {
    what: 'the report of a sanitizer',
    pattern: /^(?:==\d+== ?)?(?:ERROR|WARNING): (?!Leak)\w+Sanitizer: (?!ABRT|BUS|thread leak|failed to).*/,
  },
  { what: 'the report of a sanitizer', pattern: /^\S+:\d+:\d+: runtime error: .*/ },
  {
    what: 'damaged memory',
    pattern:
      /^(?:\*\*\* (?:stack smashing|buffer overflow) detected \*\*\*|double free or corruption|corrupted (?:double-linked list|size vs\. prev_size)|(?:free|malloc|realloc|munmap_chunk|malloc_consolidate)\(\): (?:invalid|double free|corrupted|unaligned|memory corruption)).*/,
  },
  ...runtimeErrors.map((pattern) => ({ what: runtimeError, pattern })),
  { what: runtimeError, pattern: new RegExp(`^(?:${rustBugs}).*`), after: /thread '.*' .*panicked at / },
  {
    what: runtimeError,
    pattern: new RegExp(`^${javaBugs}.*`),
    after: /\b(?:fatal|uncaught|unrecoverable|exiting abnormally)\b/i,
  },
  // Python, if nothing has caught it. The server of the standard library logs such errors for malformed requests.
  {
    what: runtimeError,
    pattern: /^(?:Attribute|Index|Recursion|Type)Error: .*/,
    after: /Traceback .*\n.* in (?:<module>|_bootstrap_inner)$/,
  },
  signalSign('a segmentation fault', { name: 'SEGV', number: 11, words: 'Segmentation fault' }),
  signalSign('an illegal instruction', { name: 'ILL', number: 4, words: 'Illegal instruction' }),
  signalSign('an arithmetic fault', { name: 'FPE', number: 8, words: 'Floating[ -]point exception' }),
  signalSign(busError, { name: 'BUS', number: 7, words: 'Bus error' }),
];

function signalSign(
  what: string,
  { name, number, words }: Readonly<{ name: string; number: number; words: string }>,
): Sign {
  const forms = [
    String.raw`^${words}(?: \(core dumped\))?\s*$`, // dash
    String.raw`^\S+: line \d+: +\d+ ${words}\b.*`, // bash
    `^Fatal Python error: ${words}`,
    String.raw`^(?:\[signal SIG${name}: |SIG${name}: \w.*(?:violation|error|instruction|exception)$)`, // Go
    String.raw`^# +SIG${name} \(0x\w+\) at pc=`, // Java
    String.raw`^==\d+== ?ERROR: \w+Sanitizer: ${name}\b`,
    String.raw`^\S+ \[BUG\] ${words} at `, // Ruby
    String.raw`^\*\*\* SIG${name} (?:\(@0x\w+\) )?received (?:by PID|at time=)`, // glog and Abseil
    // Servers about themselves or their workers, and the launcher of named processes.
    String.raw`\b(?:(?:terminated|killed|crashed|exited) (?:by|on|with)|[Gg]ot) (?:signal:? (?:${number}|SIG${name})|SIG${name})\b`,
    String.raw`^ballotproof: .* ended during a fault, with status ${128 + number}$`,
  ];
  return { what, pattern: new RegExp(forms.join('|')) };
}
