/** A cas expects a recent value, so older ones are of no use. */
const readsMax = 32;

/** The versions with which one client has last read some values. */
export class ReadVersions {
  #reads: readonly Readonly<{ key: string; value: unknown; version: string }>[] = [];

  add(key: string, value: unknown, version: string): void {
    this.#reads = [{ key, value, version }, ...this.#reads].slice(0, readsMax);
  }

  /** Null: the client has not read this value with a version. */
  of(key: string, value: unknown): string | null {
    return this.#reads.find((read) => read.key === key && read.value === value)?.version ?? null;
  }
}
