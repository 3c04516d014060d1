/** The values of `--environment`. `harness/runner/environment-named.ts` has the environment for each name. */
export const environmentNames = ['docker', 'process', 'sim'] as const;

/** A value of `--environment`. */
