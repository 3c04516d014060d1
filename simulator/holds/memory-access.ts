import { architecture, REGISTER } from '#simulator/tracer/architecture';
import type { Thread } from '../processes/thread.ts';
import type { Site } from './loaded-code.ts';
import { SITE } from './site-list.ts';

const codeBytes = 32;

/** The number of the 8 bytes that a thread at a site is about to load or store; null: it does neither, or runs in a JVM. */
export function usedWord({ memory, registers }: Thread, { traits, isLine }: Site): number | null {
  if (isLine || (traits & (SITE.store | SITE.load)) === 0) return null;
  const code = memory.read(registers.word(REGISTER.programCounter), codeBytes);
  const address = architecture.memoryUse(code, registers)?.operands.at(-1);
  return address === undefined ? null : Math.floor(address / 8);
}

/** A number for the thread, or for the goroutine that it runs. */
export function actorOf({ tid, registers }: Thread, isGo: boolean): number {
  return isGo ? registers.word(REGISTER.goroutine) : tid;
}
