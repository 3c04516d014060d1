import type { RunFacts } from '#harness/judge';

/** The `facts` in a `results.json` with today's fields. The file may be incomplete. */
export function upgradeFacts(facts: RunFacts): RunFacts {
  if (facts.windows === undefined) return facts;
  return {
    ...facts,
    promises: facts.promises ?? [],
    addedFaults: facts.addedFaults ?? [],
    failover: facts.failover ?? null,
    declaredFaults: facts.declaredFaults ?? [],
    ...(facts.keptState && { keptState: facts.keptState.map((state) => ({ ...state, carried: state.carried ?? [] })) }),
    windows: facts.windows.map((window) => ({ ...window, injectedMs: window.injectedMs ?? window.startMs })),
  };
}
