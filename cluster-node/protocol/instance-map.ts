/** A power of two. */
const pageSize = 256;
const noItems: readonly undefined[] = Array.from({ length: pageSize }, () => undefined);

/** A range of instances; `used`: the number of instances with an item. */
type Page<Item> = { readonly items: (Item | undefined)[]; used: number };

/**
 * A map for instances from 1 on, most of which are close together and used in order. It stores pages of arrays and caches
 * the latest page. This is several times as fast as a `Map`, and a message that names a distant instance costs only one
 * page.
 */
export class InstanceMap<Item extends string | number | object> {
  readonly #pages = new Map<number, Page<Item>>();
  #last: Page<Item> | undefined = undefined;
  #lastNumber = -1;

  get(instance: number): Item | undefined {
    return this.#page(instance)?.items[instance % pageSize];
  }

  has(instance: number): boolean {
    return this.get(instance) !== undefined;
  }

  set(instance: number, item: Item): void {
    const page = this.#page(instance) ?? this.#newPage(instance);
    const place = instance % pageSize;
    if (page.items[place] === undefined) page.used += 1;
    page.items[place] = item;
  }

  delete(instance: number): void {
    const page = this.#page(instance);
    const place = instance % pageSize;
    if (page?.items[place] === undefined) return;
    page.items[place] = undefined;
    page.used -= 1;
  }

  /** Deletes everything up to `instance`, by whole pages where possible. */
  deleteThrough(instance: number): void {
    const last = Math.floor(instance / pageSize);
    for (const number of this.#pages.keys()) if (number < last) this.#pages.delete(number);
    if (this.#lastNumber < last) this.#forgetLast();
    const page = this.#pages.get(last);
    if (page === undefined) return;
    for (let place = instance % pageSize; place >= 0 && page.used > 0; place -= 1) {
      if (page.items[place] === undefined) continue;
      page.items[place] = undefined;
      page.used -= 1;
    }
  }

  clear(): void {
    this.#pages.clear();
    this.#forgetLast();
  }

  /** All instances with their items, in order. */
  entries(): [instance: number, item: Item][] {
    const entries: [number, Item][] = [];
    for (const [number, { items }] of [...this.#pages].sort(([one], [other]) => one - other)) {
      for (const [place, item] of items.entries())
        if (item !== undefined) entries.push([number * pageSize + place, item]);
    }
    return entries;
  }

  #page(instance: number): Page<Item> | undefined {
    const number = Math.floor(instance / pageSize);
    if (number === this.#lastNumber) return this.#last;
    const page = this.#pages.get(number);
    if (page !== undefined) {
      this.#last = page;
      this.#lastNumber = number;
    }
    return page;
  }

  /** Drops empty pages only when it adds a new one, because the page in use is often empty for a moment. */
  #newPage(instance: number): Page<Item> {
    for (const [number, { used }] of this.#pages) if (used === 0) this.#pages.delete(number);
    const page: Page<Item> = { items: noItems.slice(), used: 0 };
    this.#lastNumber = Math.floor(instance / pageSize);
    this.#last = page;
    this.#pages.set(this.#lastNumber, page);
    return page;
  }

  #forgetLast(): void {
    this.#last = undefined;
    this.#lastNumber = -1;
  }
}
