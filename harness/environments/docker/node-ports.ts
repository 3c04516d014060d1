/** The ports on which every node listens in its own network. Only the client and admin ports are published. */
export const nodePorts = { peer: 7100, client: 7200, admin: 7300 } as const;
