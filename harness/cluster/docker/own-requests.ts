import type Docker from 'dockerode';
import { refusalStatus, unlessRefused } from './engine.ts';

/** A request that disturbs a container, named after the event that the engine sends when it is done. */
export type ContainerRequest = Readonly<{ id: string; action: 'kill' | 'pause' | 'stop' }>;

/**
 * What this process does to containers, because the events of the engine do not say who asked. `removed` has ids. `pending` has one set
 * for each watch of the engine, with the requests whose event that watch has not seen yet.
 */
export const ownRequests: Readonly<{ removed: Set<string>; pending: Set<Set<ContainerRequest>> }> = {
  removed: new Set(),
  pending: new Set(),
};

/** Performs `send`, and tells the watches that its event is ours. It ignores a refusal with one of `statuses`, which gives no event. */
export function requestOwn(
  { id }: Pick<Docker.Container, 'id'>,
  action: ContainerRequest['action'],
  statuses: readonly number[],
  send: () => Promise<unknown>,
): Promise<void> {
  const request = { id, action };
  for (const requests of ownRequests.pending) requests.add(request);
  return unlessRefused(statuses, () =>
    send().catch((error: unknown) => {
      if (refusalStatus(error) !== null) for (const requests of ownRequests.pending) requests.delete(request);
      throw error;
    }),
  );
}
