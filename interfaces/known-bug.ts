/** A finding that is being worked on, as `known` lists it. `ticket` may be empty. It is excused up to the day `until`; null: for ever. */
export type KnownBug = Readonly<{ fingerprint: string; ticket: string; until: string | null }>;
