import type { VerdictKind } from '#checker';
import { isDeclared, kindOfWord } from '#nemesis';
import { faultSubject } from '../judge/proofs.ts';

/** A check or a fault that was not seen at work. */
export type MissingProof = Readonly<{ subject: string; why: string }>;

/** What a finished run has proved and what it owes. `injected`: the names of its faults, with or without an effect. */
export type ProvingRun = Readonly<{
  verdict?: VerdictKind;
  proved?: readonly string[];
  missingProofs?: readonly MissingProof[];
  injected?: readonly string[];
}>;

/** `kinds`: the names of the faults that a hunt can draw. `named`: those that the user or the definition has asked for. */
export type OfferedFaults = Readonly<{ kinds: readonly string[]; named: readonly string[] }>;

/** After so many `unknown` runs with a fault, a hunt stops preferring it. */
const triesMax = 3;

/**
 * Sums the proofs of a hunt: one run that sees a check or a fault at work is enough. The hunt owes every check, every fault that the
 * definition declares, and every named fault that it has injected. A fault of its own choice may meet nothing in a system. Pure.
 */
export class Unproved {
  readonly #named: ReadonlySet<string>;
  readonly #proved = new Set<string>();
  readonly #injected = new Set<string>();
  /** The subjects of runs that were not `unknown`, and how many other runs had each subject. */
  readonly #decided = new Set<string>();
  readonly #unknownRuns = new Map<string, number>();
  /** The latest reason, by subject. */
  readonly #reasons = new Map<string, string>();
  readonly #declared: readonly string[];

  constructor({ kinds, named }: OfferedFaults) {
    this.#named = new Set(named);
    // A word that is no bundled fault is an action or a custom fault.
    this.#declared = kinds.filter((name) => isDeclared(kindOfWord(name) ?? 'own'));
  }

  add({ verdict, proved = [], missingProofs = [], injected = [] }: ProvingRun): void {
    for (const subject of proved) {
      this.#proved.add(subject);
      if (verdict === 'unknown') this.#unknownRuns.set(subject, (this.#unknownRuns.get(subject) ?? 0) + 1);
      else this.#decided.add(subject);
    }
    for (const name of injected) this.#injected.add(name);
    for (const { subject, why } of missingProofs) this.#reasons.set(subject, why);
  }

  /** The declared faults that have not taken effect yet. */
  get declared(): readonly string[] {
    return this.#declared.filter((name) => !this.#proved.has(faultSubject(name)));
  }

  /** The faults that were injected, and never had an effect. */
  get idle(): readonly string[] {
    return [...this.#injected].filter((name) => !this.#proved.has(faultSubject(name)));
  }

  /** The faults that took effect only in `unknown` runs, and deserve another one. */
  get retried(): readonly string[] {
    return [...this.#injected].filter((name) => this.#undecidedRuns(name) > 0 && this.#undecidedRuns(name) < triesMax);
  }

  /** The number of runs in which a fault took effect, if all were `unknown`. Such runs do not show that the system survives it. */
  #undecidedRuns(name: string): number {
    return this.#decided.has(faultSubject(name)) ? 0 : (this.#unknownRuns.get(faultSubject(name)) ?? 0);
  }

  /** What keeps the hunt from being `valid`, apart from faults that it has not tried at all. */
  get missingProofs(): readonly MissingProof[] {
    const ofFaults = new Set([...this.#injected, ...this.#declared].map(faultSubject));
    const checks = [...this.#reasons].filter(([subject]) => !ofFaults.has(subject) && !this.#proved.has(subject));
    const faults = this.idle.filter((name) => this.#named.has(name) || this.#declared.includes(name));
    return [
      ...checks.map(([subject, why]) => ({ subject, why })),
      ...faults.map((name) => ({
        subject: faultSubject(name),
        why: this.#reasons.get(faultSubject(name)) ?? `${name} never took effect`,
      })),
      ...[...this.#injected]
        .filter((name) => this.#undecidedRuns(name) > 0)
        .map((name) => ({ subject: faultSubject(name), why: 'every run in which it took effect ended unknown' })),
    ];
  }
}
