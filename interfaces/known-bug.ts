/**
 * A finding that is being worked on, as `known` lists it. `ticket` may be empty. It is excused up to the day `until`; null: for ever.
 * `fails`: how easily it has shown, such as `2/9 after kill` (default: that is not known).
 */
export type KnownBug = Readonly<{ fingerprint: string; ticket: string; until: string | null; fails?: string }>;
