import type { Engine } from './engine.ts';

export type NodeUser = Readonly<{ id: number; group: number }>;

/**
 * The user that nodes run as in containers. On the host it must map to `user`, who starts the run, because nodes write run
 * files.
 */
export function nodeUser({ isRootTheUser }: Pick<Engine, 'isRootTheUser'>, user: NodeUser = currentUser()): NodeUser {
  return isRootTheUser ? { id: 0, group: 0 } : user;
}

function currentUser(): NodeUser {
  return { id: process.getuid?.() ?? 1000, group: process.getgid?.() ?? 1000 };
}
