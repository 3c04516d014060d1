import { setFlagsFromString } from 'node:v8';

/**
 * By default V8 lets the heap grow to four times the data in use, adds 128 MB for young objects, and keeps the pages that it has freed.
 * `large` limits the growth to a fifth, which costs little time. `huge` also drops the other two, which costs about a third more CPU time.
 */
const flags = { large: '--heap-growing-percent=20', huge: '--heap-growing-percent=20 --optimize-for-size' } as const;

/** Makes the garbage collector of this process prefer memory to speed from now on. Call it when the `data` is known to be that big. */
export function saveMemory(data: keyof typeof flags): void {
  setFlagsFromString(flags[data]);
}
