import type { RunFacts } from '#harness/judge';

/** The `facts` in a `results.json` with today's fields. The file may be incomplete. */
export function upgradeFacts(facts: RunFacts): RunFacts {
  const { declaredFaults = [], windows } = facts;
  return {
    ...facts,
    declaredFaults,
    ...(Array.isArray(windows) && {
      windows: facts.windows.map((window) => ({ ...window, injectedMs: window.injectedMs ?? window.startMs })),
    }),
  };
}
