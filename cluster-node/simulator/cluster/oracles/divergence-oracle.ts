import { type CommandOutcome, noOp } from '#cluster-node';
import { mixed, textHash, valueHash } from '../chance.ts';
import { valueText } from './value-text.ts';
import { OracleViolation } from './violation.ts';

/**
 * The progress of a node: the number of executed instances, a hash of their values and outcomes in order, and outcomes
 * that it has not reported yet.
 */
type Executed = { applied: number; state: number; readonly outcomes: number[] };

/**
 * Checks that nodes that have executed the same number of instances have the same state: the same values in the same order,
 * without gaps, and with the same outcomes. One hash per instance is kept permanently, because a restarted node executes
 * everything again.
 */
export class DivergenceOracle {
  readonly #nodes: readonly Executed[];
  readonly #names: readonly string[];
  /** The state hash after each instance, from the first node that executed it; index 0: nothing is executed. */
  #states = new Int32Array(1024);
  #highest = 0;

  /** `names`: the node names, by index. */
  constructor(names: readonly string[]) {
    this.#names = names;
    this.#nodes = names.map(() => ({ applied: 0, state: 0, outcomes: [] }));
  }

  /** The number of instances that every node has executed, including nodes that are down. */
  get executedByAll(): number {
    let least = Number.POSITIVE_INFINITY;
    for (const { applied } of this.#nodes) if (applied < least) least = applied;
    return least;
  }

  appliedBy(node: number): number {
    return this.#node(node).applied;
  }

  /** Resets the progress of `node`, whose new process has executed nothing. */
  onRestart(node: number): void {
    const executed = this.#node(node);
    executed.applied = 0;
    executed.state = 0;
    executed.outcomes.length = 0;
  }

  /** Records that the new process of `node` continues after a snapshot of the instances up to `instance`. */
  onRestored(node: number, instance: number): void {
    const executed = this.#node(node);
    executed.applied = instance;
    executed.state = this.#states[instance] ?? 0;
  }

  /** Records the outcome of the command in the next `onApplied` call. */
  onExecuted(node: number, outcome: CommandOutcome): void {
    this.#node(node).outcomes.push(hashOf(outcome));
  }

  /** @throws OracleViolation */
  onApplied(node: number, instance: number, value: string): void {
    const executed = this.#node(node);
    if (instance !== executed.applied + 1) {
      throw new OracleViolation(
        'divergence',
        `executes instance ${instance} after ${executed.applied}`,
        this.#names[node] ?? String(node),
      );
    }
    // the state machine sees neither no-ops nor changes of the quorums
    const isExecuted = value !== noOp && !value.startsWith('{');
    const outcome = isExecuted ? (executed.outcomes.shift() ?? 0) : 0;
    const state = mixed(mixed(executed.state, valueHash(value)), outcome);
    executed.applied = instance;
    executed.state = state;
    if (instance > this.#highest) return this.#add(instance, state);
    if (this.#states[instance] === state) return;
    throw new OracleViolation(
      'divergence',
      `diverges from the other nodes after instance ${instance}, in which it executed ${valueText(value)}`,
      this.#names[node] ?? String(node),
      `node is in another state than others after instance #, in which it executed ${valueText(value)}`,
    );
  }

  #add(instance: number, state: number): void {
    if (instance >= this.#states.length) {
      const larger = new Int32Array(this.#states.length * 2);
      larger.set(this.#states);
      this.#states = larger;
    }
    this.#states[instance] = state;
    this.#highest = instance;
  }

  #node(node: number): Executed {
    const executed = this.#nodes[node];
    if (executed === undefined) throw new RangeError(`there is no node ${node}`);
    return executed;
  }
}

function hashOf(outcome: CommandOutcome): number {
  const { kind } = outcome;
  if (kind === 'unavailable') return 1;
  const { value } = outcome;
  const seed = kind === 'ok' ? 2 : 3;
  if (typeof value === 'number' && value === (value | 0)) return mixed(-seed, value);
  const text = typeof value === 'object' && value !== null ? JSON.stringify(value) : `${typeof value} ${String(value)}`;
  return mixed(seed, textHash(text));
}
