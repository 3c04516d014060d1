import type { Command } from 'commander';
import { oneOf, UsageError } from '#foundation';
import type { ClusterAccess } from '#harness/cluster';

export const onOption = [
  '--on <place>',
  'local, or kubernetes: each of --workers is a pod in --namespace (default: local)',
] as const;

/** Where the workers of a parsed command run; null: on this machine. @throws UsageError */
export function workersCluster(command: Command): ClusterAccess | null {
  const { on = 'local', workers } = command.opts<Readonly<{ on?: string; workers?: string }>>();
  if (oneOf('--on', on, ['local', 'kubernetes']) === 'local') return null;
  if (workers === undefined) throw new UsageError('--on kubernetes needs the number of pods: add --workers N.');
  return command.parent === null ? {} : clusterAccess(command.parent);
}

/** The options of Kubernetes among those that every command takes. */
export function clusterAccess(program: Command): ClusterAccess {
  const { privileged: _privileged, ...access } = program.opts<ClusterAccess & Readonly<{ privileged?: true }>>();
  return access;
}
