import type { Thread } from '../processes/thread.ts';
import type { StackFrame } from '../protocol.ts';

/**
 * `isLine`: it belongs to a JVM. `group`: sites that share their part of the holds. `frames`: its inlined functions and the one around them,
 * which take real time to name.
 */
export type Site = Readonly<{
  name: string;
  traits: number;
  isLine: boolean;
  group: string;
  frames(): readonly StackFrame[];
}>;

/** Breakpoints at sites. Each fires once. */
export type Traps = Readonly<{
  setAgain(address: number): void;
  /** Call it for a breakpoint that was set under a thread, before that goes on. */
  remove(address: number): void;
  clear(): void;
}>;

export type OnSite = (thread: Thread, site: Site, address: number) => void;

/** A program, a library or some classes in the memory of one process. */
export type LoadedCode = Readonly<{
  isGo: boolean;
  /** Sets breakpoints at the sites that the run has chosen, or silent ones at all sites. */
  trap(purpose: 'hold' | 'watch', onSite: OnSite): Traps;
}>;
