import type { RunFacts } from '#harness/judge';

/** The reads of the bundled workloads, before the facts named them. */
const firstReads: readonly string[] = ['read', 'watch', 'poll', 'committed'];

/** The `facts` in a `results.json` with today's fields. The file may be incomplete. */
export function upgradeFacts(facts: RunFacts): RunFacts {
  const { declaredFaults = [], windows, outages } = facts;
  return {
    ...facts,
    declaredFaults,
    ...(Array.isArray(windows) && {
      windows: facts.windows.map((window) => ({ ...window, injectedMs: window.injectedMs ?? window.startMs })),
    }),
    ...(outages !== undefined && { outages: { ...outages, reads: outages.reads ?? firstReads } }),
  };
}
