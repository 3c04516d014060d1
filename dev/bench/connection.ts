/** A connection to one node that can have many outstanding writes. */
export interface Connection {
  /** Resolves to true if the write was committed, and to false if the node reports that it may not have been. */
  write(key: string, value: string): Promise<boolean>;
}
