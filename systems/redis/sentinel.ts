/** The same in each container. */
export const ports = { server: 6379, sentinel: 26_379 } as const;

/** The sentinels' name for the primary. */
export const primaryName = 'main';
