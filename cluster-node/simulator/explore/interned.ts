/** Assigns small consecutive ids to items. Items with equal keys are the same item. */
export class Interned<Item> {
  readonly #ids = new Map<string, number>();
  readonly #items: Item[] = [];

  get size(): number {
    return this.#items.length;
  }

  /** The id of the item with this key. `make` creates the item if the key is new. */
  id(key: string, make: () => Item): number {
    const known = this.#ids.get(key);
    if (known !== undefined) return known;
    const id = this.#items.length;
    this.#ids.set(key, id);
    this.#items.push(make());
    return id;
  }

  /** @throws RangeError for an unknown id */
  at(id: number): Item {
    const item = this.#items[id];
    if (item === undefined) throw new RangeError(`unknown id ${id}`);
    return item;
  }
}
