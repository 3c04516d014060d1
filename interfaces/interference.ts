import type { Fault } from './fault-injector.ts';

/** A fault that only the supervisor of a simulation can perform, because it owns the connections and threads. */
export type Interference = Extract<Fault, { kind: 'connection' | 'stall' }> &
  Readonly<{
    /** Whether `stall:code` stands for `--races`, which leaves alone the programs whose threads cannot be held (default: false). */
    isSteady?: boolean;
  }>;

/**
 * `hits`: how often it has held or reset a connection, or stalled a thread. `first`: where it did so first, such as `from n1 to n2`.
 * `left`: the number of its parts that are in place, such as held connections and breakpoints.
 */
export type InterferenceEffect = Readonly<{ hits: number; first: string | null; left: number }>;

/** Performs interferences. `begin` returns the number for the other two. */
export interface Interferences {
  begin(fault: Interference): number;
  effect(number: number): InterferenceEffect;
  end(number: number): void;
}
