import { bugNames, type Store } from './planted-store.ts';

export type BugCase = Readonly<{
  name: string;
  group: 'plain' | 'services' | 'pull-requests';
  store: Store;
  /** The patches of the tested build. */
  patches: readonly string[];
  /** The patches of the baseline. Absent: the hunt has no baseline. */
  baseline?: readonly string[];
  /** Whether the right verdict is `invalid`. A bug that the baseline has too does not count. */
  hasBug: boolean;
}>;

/** All hunts of the benchmark. */
export function bugCases(): readonly BugCase[] {
  return [
    ...bugNames().map((bug) => plain(bug, [bug])),
    plain('none', []),
    ...['claim', 'memory'].map((bug) => service(`jobs-${bug}`, [`services/${bug}`])),
    service('jobs-none', []),
    ...bugNames().map((bug) => pullRequest(`pr-${bug}`, bug)),
    pullRequest('pr-log', 'harmless/log'),
    pullRequest('pr-refactor', 'harmless/refactor'),
    pullRequest('pr-log-on-2', 'harmless/log', ['2']),
    pullRequest('pr-3-on-2', '3', ['2']),
  ];
}

function plain(name: string, patches: readonly string[]): BugCase {
  return { name, group: 'plain', store: 'paxos-kv', patches, hasBug: patches.length > 0 };
}

function service(name: string, patches: readonly string[]): BugCase {
  return { ...plain(name, patches), group: 'services', store: 'my-jobs' };
}

function pullRequest(name: string, change: string, baseline: readonly string[] = []): BugCase {
  const hasBug = !change.startsWith('harmless/');
  return { ...plain(name, [...baseline, change]), group: 'pull-requests', baseline, hasBug };
}
