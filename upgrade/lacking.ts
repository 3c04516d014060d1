/** Today's type as a release stored it that did not have these fields yet. */
export type Lacking<Today, Key extends keyof Today> = Omit<Today, Key> & Partial<Pick<Today, Key>>;
