export type { Rng } from '#foundation';
