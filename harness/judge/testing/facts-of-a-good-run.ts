import type { RunFacts, WindowFacts } from '../run-facts.ts';

/** A successful window, for tests that change one fact at a time. */
export function goodWindow(changes: Partial<WindowFacts> = {}): WindowFacts {
  return {
    number: 1,
    kind: 'kill',
    names: [changes.kind ?? 'kill'],
    text: 'kill n2',
    targets: 'n2',
    outcome: 'effective',
    evidence: 'process 4711 is gone',
    injectedMs: changes.startMs ?? 5000,
    startMs: 5000,
    endMs: 10_000,
    prediction: 'must',
    during: { reads: 100, writes: 100 },
    counts: { ok: 200, fail: 0, info: 0 },
    afterHeal: { reads: 100, writes: 100 },
    ...changes,
  };
}

/** The facts of a `valid` run, for tests that change one fact at a time. */
export function factsOfAGoodRun(changes: Partial<RunFacts> = {}): RunFacts {
  return {
    system: {
      title: 'fast-flexible, N=3 L=2 R=2 F=3',
      quorumText: 'N=3 L=2 R=2 F=3',
      findings: [],
      evidence: [],
      table: null,
      violation: null,
      promisesRecovery: true,
      hasDigests: true,
      notJudged: [],
      nodeCount: 3,
    },
    declaredFaults: [],
    promises: [{ subject: 'promise:right responses in register', stake: { count: 950, unit: 'operation' } }],
    faultKinds: ['kill'],
    hasReads: true,
    isInterrupted: false,
    ops: { invoked: 1000, ok: 950, fail: 40, info: 10 },
    final: { wanted: 30, ok: 30, waitedMs: 200 },
    addedFaults: [],
    windows: [goodWindow()],
    coverage: [],
    notHealed: [],
    alarms: [],
    unexpectedExits: [],
    digests: ['n1', 'n2', 'n3'].map((node) => ({ node, applied: 900, digest: 'abc' })),
    recorderLagP99Ms: 3,
    hostClockMovedMs: 1,
    hostLoad: 0.5,
    clocks: null,
    failover: null,
    lists: null,
    verdicts: [{ checker: 'linearizability', verdict: { kind: 'valid', evidence: ['all 12 registers'] } }],
    selfTests: [{ violation: 'stale read', outcome: 'convicted', reason: 'r0 is not linearizable' }],
    contradictions: [],
    doubts: [],
    ...changes,
  };
}
