/** Finds the goroutines of a Go program in its memory, as a debugger does. It needs no symbols, and the program runs no code for it. */
import type { RemoteMemory } from '#simulator/tracer';
import { withSections } from '../code/elf-sections.ts';
import type { Thread } from '../processes/thread.ts';
import { type StackTop, unwind } from './unwind.ts';

/** The offsets in Go's `g`. Go 1.25 has moved `bp` one word down. Its old place is then 0 outside a system call. */
const g = { m: 48, sp: 56, pc: 64, self: 72, newBp: 96, bp: 104, sizeof: 112 } as const;
const goroutinesMax = 50_000;

/** The goroutines that are on no thread, grouped by their stacks. Empty: the program of the thread is not written in Go. */
export function restingGoroutines(thread: Thread): readonly Readonly<{ top: StackTop; count: number }>[] {
  const { tid, memory, process } = thread;
  const variables = withSections(`/proc/${tid}/exe`, (sections, entry) => {
    const bss = sections.has('.go.buildinfo') ? sections.get('.bss') : undefined;
    return bss === undefined ? null : memory.read(process.space.breakpoints.entry - entry + bss.address, bss.size);
  });
  const tops = (variables === null ? [] : allGoroutines(variables, memory)).flatMap((address) => {
    const bytes = memory.read(address, g.sizeof);
    const frame = wordAt(bytes, g.bp) || wordAt(bytes, g.newBp);
    return wordAt(bytes, g.m) === 0 ? { code: wordAt(bytes, g.pc), stack: wordAt(bytes, g.sp), frame, link: 0 } : [];
  });
  return [...Map.groupBy(tops, (top) => [...unwind(thread, top, true)].join()).values()].flatMap((same) =>
    same.slice(0, 1).map((top) => ({ top, count: same.length })),
  );
}

/** `runtime.allgs` is the only slice of goroutines among the variables. A goroutine is known by its pointer to itself. */
function allGoroutines(variables: Buffer, memory: RemoteMemory): readonly number[] {
  const pointerAt = (address: number): number => wordAt(memory.read(address, 8), 0);
  const isGoroutine = (address: number): boolean => address > 0 && pointerAt(address + g.self) === address;
  for (let at = 0; at + 24 <= variables.length; at += 8) {
    const [list, length, capacity] = [wordAt(variables, at), wordAt(variables, at + 8), wordAt(variables, at + 16)];
    if (length < 2 || length > capacity || capacity > 4 * length) continue;
    if (![0, length - 1].every((place) => isGoroutine(pointerAt(list + 8 * place)))) continue;
    return Array.from({ length: Math.min(length, goroutinesMax) }, (_, place) => pointerAt(list + 8 * place));
  }
  return [];
}

function wordAt(bytes: Buffer, at: number): number {
  return bytes.readUIntLE(at, 6);
}
