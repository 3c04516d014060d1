import { type KnownTrigger, keepKnownTrigger, knownTriggerSchema } from '../hunt/known-triggers.ts';

/** The triggers that the workers of one hunt have learned. Each worker gets all of them, and the store keeps them for later hunts. */
export class SharedTriggers {
  readonly #byKind = new Map<string, KnownTrigger>();
  readonly #system: string;
  readonly #folder: string | undefined;

  /** `folder`: that of the memory; undefined: nothing is kept. */
  constructor(system: string, folder: string | undefined) {
    this.#system = system;
    this.#folder = folder;
  }

  get all(): readonly KnownTrigger[] {
    return [...this.#byKind.values()];
  }

  /** Triggers that are not valid are left out. */
  take(told: readonly unknown[]): void {
    for (const trigger of told.flatMap((one) => knownTriggerSchema.safeParse(one).data ?? [])) {
      const earlier = this.#byKind.get(trigger.kind);
      // Two findings may have one kind. The trigger of one must not be kept under the fingerprint of the other.
      const isSame = earlier?.fingerprints.some((name) => trigger.fingerprints.includes(name)) === true;
      const steps = [...(isSame ? earlier.avoided : []), ...trigger.avoided];
      const both = { ...trigger, avoided: [...new Map(steps.map((one) => [JSON.stringify(one), one])).values()] };
      this.#byKind.set(trigger.kind, both);
      if (this.#folder !== undefined) keepKnownTrigger(this.#folder, this.#system, both);
    }
  }
}
