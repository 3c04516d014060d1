import { InstanceMap } from '#cluster-node';

/** A list with one entry per instance, starting at 1. The oldest entries are removed. */
export class InstanceWindow<Item extends string | number | object> {
  readonly #items = new InstanceMap<Item>();
  #forgottenThrough = 0;

  get(instance: number): Item | undefined {
    return this.#items.get(instance);
  }

  /** Does nothing for a forgotten instance. */
  set(instance: number, item: Item): void {
    if (!this.isForgotten(instance)) this.#items.set(instance, item);
  }

  /** True for instances that have been forgotten. */
  isForgotten(instance: number): boolean {
    return instance <= this.#forgottenThrough;
  }

  /** Forgets all instances up to `instance`. */
  forgetThrough(instance: number): void {
    if (instance <= this.#forgottenThrough) return;
    this.#items.deleteThrough(instance);
    this.#forgottenThrough = instance;
  }
}
