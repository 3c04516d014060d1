import type { NodeRecords, SeenDigest, SeenLeader } from '#checker';
import type { System } from '#interfaces';

/** Remembers the terms and hashes that nodes report, whoever has asked for them. */
export class NodeReports {
  /** The system to start. It answers like the given one. */
  readonly system: System;
  /** Set it when the cluster has a clock. */
  nowMs: () => number = () => 0;
  readonly #digests = new Map<string, SeenDigest>();
  readonly #leaders = new Map<string, SeenLeader>();

  constructor(system: System) {
    const digest = system.digest?.bind(system);
    this.system = {
      ...system,
      status: async (at, timeoutMs) => {
        const report = await system.status(at, timeoutMs);
        if (report?.leads !== true || report.term === undefined) return report;
        const { node, term } = report;
        const source = `at ${(this.nowMs() / 1000).toFixed(1)} s`;
        if (!this.#leaders.has(`${node} ${term}`)) this.#leaders.set(`${node} ${term}`, { node, term, source });
        return report;
      },
      ...(digest !== undefined && {
        digest: async (at, timeoutMs) => {
          const state = await digest(at, timeoutMs);
          const key = `${at.node} ${state?.applied} ${state?.digest}`;
          if (state !== null && !this.#digests.has(key))
            this.#digests.set(key, { node: at.node, ...state, atMs: Math.round(this.nowMs()) });
          return state;
        },
      }),
    };
  }

  /** The first of each different report. */
  get records(): Pick<NodeRecords, 'digests' | 'leaders'> {
    return {
      ...(this.system.digest !== undefined && { digests: [...this.#digests.values()] }),
      ...(this.#leaders.size > 0 && { leaders: [...this.#leaders.values()] }),
    };
  }
}
