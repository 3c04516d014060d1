import type { TraceClaims } from '#checker';
import { isRound, settingOf } from '#cluster-node';
import { invariant } from '#foundation';
import type { NamedVerdict } from '#interfaces';
import { type QuorumFamily, type QuorumSystem, quorumFamily, systemJson, systemText } from '#quorums';
import type { PaxosFiles, QuorumsClaim } from '../paxos-files.ts';

/**
 * The quorums of a cluster, by number: first those of the plan, then those of each change. All nodes must agree on them, because they read
 * the changes from the log.
 */
export class QuorumSettings {
  readonly #systems: readonly QuorumSystem[];
  readonly #families: readonly QuorumFamily[];
  readonly #contradictions: readonly string[];

  constructor(planned: QuorumSystem, claims: readonly QuorumsClaim[]) {
    const first = new Map<number, QuorumsClaim>();
    const contradictions = new Map<string, string>();
    for (const claim of claims) {
      const { node, number, system } = claim;
      const known = first.get(number);
      if (known === undefined) first.set(number, claim);
      else if (!isSameSystem(known.system, system)) {
        const sentence = `Quorum change ${number}: ${known.node} changed to ${systemText(known.system)}, ${node} to ${systemText(system)}.`;
        contradictions.set(`${number} ${node}`, sentence);
      }
    }
    const systems = [planned];
    for (let next = first.get(1); next !== undefined; next = first.get(systems.length)) systems.push(next.system);
    this.#systems = systems;
    this.#families = systems.map(quorumFamily);
    this.#contradictions = [...contradictions.values()];
  }

  /** How often the quorums were changed. */
  get changes(): number {
    return this.#systems.length - 1;
  }

  /** The quorums of a round. @throws InvariantViolation unless `verdict` found the quorums of that round */
  readonly familyOf = (round: number): QuorumFamily => {
    const family = this.#families[numberOf(round)];
    invariant(family !== undefined, 'the quorums of a round are known', { round });
    return family;
  };

  /** The number of instances that were decided with quorums other than the planned ones. */
  decidedWithOthers(traces: readonly TraceClaims[]): number {
    if (this.changes === 0) return 0;
    const [planned] = this.#systems;
    const areOther = this.#systems.map((system) => planned !== undefined && !isSameSystem(system, planned));
    const instances = new Set<number>();
    for (const { events } of traces)
      for (const event of events)
        if (event.kind === 'decided' && areOther[numberOf(event.round)] === true) instances.add(event.instance);
    return instances.size;
  }

  /** Whether the nodes agree on the quorums, and report them for every round in which they voted; null: nothing was changed. */
  verdict({ journals, traces }: Pick<PaxosFiles, 'journals' | 'traces'>): NamedVerdict | null {
    const checker = 'changes of quorums';
    if (this.#contradictions.length > 0) {
      return { checker, verdict: { kind: 'invalid', evidence: this.#contradictions, details: {} } };
    }
    let highest = 0;
    for (const { records } of journals)
      for (const record of records) if (record.kind === 'vote') highest = Math.max(highest, record.round);
    for (const { events } of traces)
      for (const event of events) if (event.kind === 'decided') highest = Math.max(highest, event.round);
    const needed = numberOf(highest);
    if (needed > this.changes) {
      const reason = `Nodes voted after quorum change ${needed}, but no trace records change ${this.changes + 1}.`;
      return { checker, verdict: { kind: 'unknown', reasons: [reason] } };
    }
    if (this.changes === 0) return null;
    return { checker, verdict: { kind: 'valid', evidence: [`All nodes agree on ${this.changes} changes.`] } };
  }
}

function numberOf(round: number): number {
  invariant(isRound(round), 'journals and traces hold rounds', { round });
  return settingOf(round);
}

function isSameSystem(one: QuorumSystem, other: QuorumSystem): boolean {
  return JSON.stringify(systemJson(one)) === JSON.stringify(systemJson(other));
}
