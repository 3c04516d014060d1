import type { Generator, GeneratorContext, Next } from '#interfaces';
import { accessOf } from '../operation-rules.ts';

/** `mayVisit`: any process can perform any op at any node. `idleMin`: a burst leaves this many processes idle, because its ops may hang. */
export type BurstRules = Readonly<{ homeOf: (process: number) => string; mayVisit: boolean; idleMin: number }>;

type Owed = { readonly node: string; writes: number; ops: number };

/** A workload may have few writes, or none. */
const opsPerWriteMax = 4;

/** Adds ops to a generator at moments that somebody else chooses, whatever the rate. */
export class Bursts {
  readonly #rules: BurstRules;
  #owed: readonly Owed[] = [];

  constructor(rules: BurstRules) {
    this.#rules = rules;
  }

  /** The next ops go to these nodes, until each has got so many writes. Bursts at one node do not add up. */
  begin(nodes: readonly string[], writes: number): void {
    const fresh = nodes.filter((node) => !this.#owed.some((owed) => owed.node === node && owed.writes >= writes));
    const added = fresh.map((node) => ({ node, writes, ops: writes * opsPerWriteMax }));
    this.#owed = [...added, ...this.#owed.filter(({ node }) => !fresh.includes(node))];
  }

  around(source: Generator): Generator {
    return {
      next: (context) => {
        const next = this.#nextOfBurst(source, context) ?? source.next(context);
        return next.kind === 'done' ? next : { ...next, generator: this.around(next.generator) };
      },
      update: (event, context) => this.around(source.update(event, context)),
    };
  }

  #nextOfBurst(source: Generator, context: GeneratorContext): Next | null {
    const { homeOf, mayVisit, idleMin } = this.#rules;
    for (const owed of context.free.length > idleMin ? this.#owed : []) {
      const own = context.free.filter((process) => homeOf(process) === owed.node);
      // The last idle process of a node stays there, so that it can read stale data.
      const free = mayVisit && own.length < 2 ? context.free.filter((process) => !own.includes(process)) : own;
      const next = free.length === 0 ? null : source.next({ ...context, free, isBurst: true });
      if (next?.kind !== 'op' || next.op.atNs > context.nowNs) continue;
      owed.ops -= 1;
      if (accessOf(next.op).writes) owed.writes -= 1;
      this.#owed = this.#owed.filter(({ writes, ops }) => writes > 0 && ops > 0);
      return own.includes(next.op.process) ? next : { ...next, op: { node: owed.node, ...next.op } };
    }
    return null;
  }
}
