import { pathToFileURL } from 'node:url';
import { syscall } from '#simulator/tracer';
import { F_SETFL, SYS } from '#simulator/tracer/constants';
import type { InnerProgram } from './inner-controller.ts';
import { replaceBuiltins } from './replace-builtins.ts';

let areReplaced = false;

/** Loads the module of an inner controller. Call it between two runs, because it needs the real event loop. */
export async function loadInnerProgram(path: string): Promise<InnerProgram> {
  if (!areReplaced) replaceBuiltins();
  areReplaced = true;
  const { controlInside } = (await import(pathToFileURL(path).href)) as Readonly<{ controlInside: InnerProgram }>;
  // Node makes a standard stream non-blocking when any code looks at it, and the supervisor waits in its reads and writes.
  for (const descriptor of [0, 1, 2]) syscall(SYS.fcntl, descriptor, F_SETFL, 0);
  return controlInside;
}
