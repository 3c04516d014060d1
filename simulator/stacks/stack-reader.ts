import { openSync } from 'node:fs';
import { fileTextOrNull, orElse } from '#foundation';
import { REGISTER } from '#simulator/tracer/architecture';
import type { Thread } from '../processes/thread.ts';
import type { StackFrame } from '../protocol.ts';
import { CodeFile, type NamedFrame, type Naming } from './code-file.ts';
import { framesMax, type StackTop, unwind } from './unwind.ts';

/** A stack without names, the innermost call first. */
export type RawStack = readonly Readonly<{ file: CodeFile; offset: number }>[];

const ownFramesMax = 12;
/** A function that is on a full stack so often is a part of an endless recursion. */
const recursionMin = 8;

/** Reads stacks through programs and their libraries. */
export class StackReader {
  /** Null: it cannot be opened. */
  readonly #files = new Map<string, CodeFile | null>();
  readonly #naming: Naming;

  constructor(naming: Naming = {}) {
    this.#naming = naming;
  }

  /** The stack ends at code that has no file, such as that of a JVM. A damaged one may be empty. */
  read(thread: Thread, top: StackTop): RawStack {
    const maps = fileTextOrNull(`/proc/${thread.tid}/maps`) ?? '';
    const mappings = Array.from(maps.matchAll(/^(\w+)-(\w+) ..x. (\w+) \S+ (\d+) *(.*)/gm), ([, ...fields]) => {
      const [from = 0, to = 0, offset = 0] = fields.map((field) => Number.parseInt(field, 16));
      return { from, to, offset, inode: fields[3] ?? '', path: fields[4] ?? '' };
    });
    const mappingAt = (at: number): (typeof mappings)[number] | undefined =>
      mappings.find(({ from, to }) => from <= at && at < to);
    const stack: RawStack[number][] = [];
    const addresses = orElse(() => [...unwind(thread, mappingAt(top.code - 1) ? top : callerOf(thread, top))], []);
    for (const at of addresses) {
      const mapping = mappingAt(at);
      const file = mapping?.path.startsWith('/') === true ? this.#fileOf(thread, mapping) : null;
      if (mapping === undefined || file === null) break;
      const offset = at - mapping.from + mapping.offset;
      file.offsets.add(offset);
      stack.push({ file, offset });
    }
    return stack;
  }

  #fileOf({ tid }: Thread, { inode, path }: Readonly<{ inode: string; path: string }>): CodeFile | null {
    const key = `${inode} ${path}`;
    const opened = (at: string): CodeFile | null =>
      orElse(() => new CodeFile(openSync(at, 'r'), path, this.#naming), null);
    if (!this.#files.has(key)) this.#files.set(key, opened(`/proc/${tid}/root${path}`) ?? opened(path));
    return this.#files.get(key) ?? null;
  }
}

/** After a call through a bad pointer, only the return address tells where the thread was. */
function callerOf({ memory }: Thread, top: StackTop): StackTop {
  return REGISTER.link === null
    ? { ...top, code: memory.readWord(top.stack), stack: top.stack + 8 }
    : { ...top, code: top.link };
}

export function allFrames(stack: RawStack): readonly NamedFrame[] {
  return stack.flatMap(({ file, offset }) => file.framesAt(offset));
}

/** The frames of the program itself. An endless recursion may overflow in any function, so its own functions stand for it, by name. */
export function ownFrames(stack: RawStack): readonly StackFrame[] {
  const own = allFrames(stack).flatMap(({ isOwn, ...frame }) => (isOwn ? [frame] : []));
  const recursive = [...Map.groupBy(own, ({ name }) => name)]
    .filter(([name, calls]) => name !== null && calls.length >= recursionMin)
    .toSorted(([one], [other]) => (String(one) < String(other) ? -1 : 1))
    .flatMap(([, calls]) => calls.slice(-1));
  if (stack.length === framesMax && recursive.length > 0) return recursive;
  return own.filter(({ name }, depth) => name !== own[depth - 1]?.name).slice(0, ownFramesMax);
}
