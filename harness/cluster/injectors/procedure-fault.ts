import { assertNever, errorMessage } from '#foundation';
import type { ProbeResult, QuorumsFault } from '#interfaces';
import { type Procedure, type ProcedureStep, procedureSteps, type QuorumSystem, systemText } from '#quorums';
import { becomesHealthy } from './becomes-healthy.ts';
import type { PreparedFault } from './begun-faults.ts';
import { ChangeCuts, cutMs } from './change-cuts.ts';
import { doNotWait } from './faulty-node.ts';
import { leaderAmong } from './leader-among.ts';
import { nodeNamed } from './node-fault.ts';
import type { ResizeParts } from './resize-fault.ts';
import type { RollingNode } from './rolling-change-fault.ts';
import { waitOnClock } from './wait-on-clock.ts';

/** `patienceMs`: the time for each request, and for each new node. */
export type ProcedureParts = Omit<ResizeParts, 'members'> &
  Readonly<{ members?: ResizeParts['members'] | undefined; procedure: Procedure }>;

/** Tries once to make a change. */
type Attempt = () => Promise<boolean>;

const againAfterMs = 300;
/** A cluster may refuse changes for some seconds after an election. */
const requestCutMs = 10_000;

/**
 * Changes the members in the steps of their procedure, which are those that a certificate prints. Healing takes the steps of the opposite
 * change. A member that is replaced is killed first. The leader is cut off while a node starts, and misses each request for other voters.
 * A member that only leaves misses its own removal.
 */
export class ProcedureFault implements PreparedFault {
  readonly fault: QuorumsFault;
  readonly #parts: ProcedureParts;
  readonly #cuts: ChangeCuts;
  /** The members before the change. */
  readonly #first: readonly string[];
  /** The nodes that were started and not ended, with or without a vote. */
  readonly #running: Set<string>;
  readonly #evidence: string[] = [];
  /** The setting that the cluster has, or may have after a request without an answer. */
  #setting: Readonly<{ quorums: QuorumSystem; nodes: readonly string[] }>;
  /** The learner, or the member whose removal has no known outcome. */
  #inDoubt: string | null = null;
  #state: 'first' | 'changing' | 'changed' = 'first';
  #hasFaults = true;
  #attempts = 0;
  /** Why the current step has not ended. */
  #obstacle = '';

  constructor(parts: ProcedureParts) {
    this.fault = parts.fault;
    this.#parts = parts;
    this.#cuts = new ChangeCuts(parts);
    this.#first = parts.fault.procedure?.before ?? parts.membership.first;
    this.#running = new Set(this.#first);
    this.#setting = { quorums: parts.fault.from, nodes: this.#first };
  }

  async begin(signal: AbortSignal): Promise<void> {
    await this.#goTo(this.fault.to, this.fault.procedure?.nodes ?? this.#first, signal);
    await this.#settle('changed', signal);
  }

  async heal(signal: AbortSignal): Promise<void> {
    await this.#goTo(this.fault.from, this.#first, signal);
    await this.#settle('first', signal);
  }

  async healForGood(signal: AbortSignal): Promise<void> {
    const first = this.#first;
    this.#hasFaults = false;
    if (this.#inDoubt !== null) await this.#remove(this.#inDoubt, false, signal);
    await this.#goTo(this.fault.from, first, signal);
    for (const node of [...this.#running].filter((one) => !first.includes(one))) await this.#end(node);
    await this.#settle('first', signal);
  }

  async probe(): Promise<ProbeResult> {
    const nodes = this.#present;
    const areReady = await Promise.all(nodes.map((node) => becomesHealthy(node, this.#parts.clock)));
    const unready = nodes.filter((_, place) => areReady[place] !== true).map(({ node }) => `${node} is not ready`);
    return {
      effective: this.#state === 'changed' && unready.length === 0,
      healed: this.#state === 'first' && unready.length === 0,
      ...(this.#state === 'first' && unready.length > 0 && { isUnready: true }),
      evidence: [...this.#evidence, ...unready].join('; '),
    };
  }

  async #goTo(quorums: QuorumSystem, nodes: readonly string[], signal: AbortSignal): Promise<void> {
    const { procedure, assign } = this.#parts;
    const { during } = this.fault;
    const steps = procedureSteps(procedure, this.#setting.quorums, quorums, {
      before: this.#setting.nodes,
      after: nodes,
    });
    this.#state = 'changing';
    for (const [place, step] of steps.entries()) {
      if (step.kind === 'reconfigure') this.#setting = { quorums, nodes };
      await this.#perform(step, quorums, signal);
      if (this.#hasFaults && during !== null && place === Math.floor((steps.length - 1) / 2))
        await this.#cuts.disturb(during, signal);
    }
    this.#setting = { quorums, nodes };
    // The nodes that stay get the new list at their next start, as an operator would edit their files.
    for (const node of nodes) assign(node, quorums, nodes);
  }

  async #perform(step: ProcedureStep, goal: QuorumSystem, signal: AbortSignal): Promise<void> {
    const { assign, members, membership, clock } = this.#parts;
    switch (step.kind) {
      case 'learn':
        assign(step.node, goal, [...this.#setting.nodes, step.node]);
        members?.assignJoin(step.node);
        this.#inDoubt = step.node;
        await this.#named(step.node).erase?.();
        if (members?.startsFirst(step.node) === true) await this.#start(step.node, signal);
        await this.#insist(`adding ${step.node} as a learner`, this.#request('add-learner', step.node), signal);
        return this.#startUnderFaults(step.node, 'as a learner', signal);
      case 'promote': {
        const promote = this.#request('promote', step.node);
        // A new node may exit if it reaches no peer.
        const attempt: Attempt = () => this.#start(step.node, signal).then(promote);
        await this.#missedBy(await this.#victim(signal), `${step.node} was promoted`, attempt, signal);
        this.#setting = { quorums: step.after, nodes: [...this.#setting.nodes, step.node] };
        this.#inDoubt = null;
        return this.#welcome(step.node, signal);
      }
      case 'remove':
        return this.#remove(step.node, step.isReplaced, signal);
      case 'start':
        // After an interrupted change, it may never have left.
        if (membership.present.has(step.node)) return;
        assign(step.node, step.after);
        await this.#end(step.node);
        await this.#named(step.node).erase?.();
        await this.#startUnderFaults(step.node, 'without a vote', signal);
        return this.#welcome(step.node, signal);
      case 'reconfigure': {
        const what = `the cluster was asked for ${systemText(step.after)}`;
        await this.#missedBy(await this.#victim(signal), what, this.#request('reconfigure', step.after), signal);
        // The node that was cut off needs time to learn of it.
        return clock.sleep(cutMs, signal);
      }
      case 'stop':
        this.#evidence.push(`${step.node} was stopped`);
        return this.#end(step.node);
      default:
        return assertNever(step);
    }
  }

  async #remove(node: string, isDead: boolean, signal: AbortSignal): Promise<void> {
    const attempt = this.#request('remove', node);
    this.#inDoubt = node;
    this.#named(node).expectEnd?.(this.fault, true);
    if (isDead) await this.#end(node);
    await this.#missedBy(isDead ? null : node, `${node} was ${isDead ? 'killed and ' : ''}removed`, attempt, signal);
    // It comes back without knowing of its removal.
    if (!isDead && this.#hasFaults) await this.#parts.clock.sleep(cutMs, signal);
    await this.#end(node);
    this.#setting = { ...this.#setting, nodes: this.#setting.nodes.filter((one) => one !== node) };
    this.#inDoubt = null;
  }

  async #start(name: string, signal: AbortSignal): Promise<void> {
    const node = this.#named(name);
    node.expectEnd?.(this.fault, true);
    this.#running.add(name);
    await node.start(doNotWait, signal, 'join');
  }

  async #startUnderFaults(node: string, how: string, signal: AbortSignal): Promise<void> {
    const victim = await this.#victim(signal);
    await this.#start(node, signal);
    if (victim !== null) await this.#cuts.split(this.#sides(victim), signal);
    this.#evidence.push(`${node} started ${how}${victim === null ? '' : ` while ${victim} was cut off`}`);
  }

  /** Waits until a new node serves, and then gives it clients. */
  async #welcome(name: string, signal: AbortSignal): Promise<void> {
    const node = this.#named(name);
    this.#obstacle = 'it serves no clients';
    await this.#insist(`the start of ${name}`, () => node.isHealthy(), signal);
    node.expectEnd?.(this.fault, false);
    this.#parts.membership.present.add(name);
  }

  async #end(name: string): Promise<void> {
    const node = this.#named(name);
    this.#parts.membership.present.delete(name);
    if ((await node.life()) !== null) await node.kill();
    if ((await node.life()) !== null) throw new Error(`${name} did not end, so it cannot leave`);
    node.expectEnd?.(this.fault, false);
    this.#running.delete(name);
  }

  /** Makes the change while `victim` is cut off, or afterwards if the others cannot do without it. */
  async #missedBy(victim: string | null, what: string, attempt: Attempt, signal: AbortSignal): Promise<void> {
    const { clock } = this.#parts;
    let isDone = false;
    if (victim !== null && this.#hasFaults)
      await this.#cuts.split(this.#sides(victim), signal, async () => {
        isDone = await waitOnClock(clock, attempt, { timeoutMs: requestCutMs, everyMs: againAfterMs, signal });
        await clock.sleep(cutMs, signal);
      });
    if (!isDone) await this.#insist(`the step in which ${what}`, attempt, signal);
    this.#evidence.push(victim === null ? what : `${what} ${isDone ? 'while' : 'after'} ${victim} was cut off`);
  }

  /** @throws Error if no attempt succeeds in time */
  async #insist(what: string, attempt: Attempt, signal: AbortSignal): Promise<void> {
    const { clock, patienceMs: timeoutMs } = this.#parts;
    if (!(await waitOnClock(clock, attempt, { timeoutMs, everyMs: againAfterMs, signal })))
      throw new Error(`${what} was not completed: ${this.#obstacle}`);
  }

  /** Each attempt asks the next member, but never the one that the request is about. */
  #request(name: string, about: string | QuorumSystem): Attempt {
    return async () => {
      const round = this.#present.filter(({ node }) => node !== about);
      const asked = round[this.#attempts++ % round.length];
      try {
        if (asked?.act === undefined) throw new Error('no other member runs');
        await asked.act(name, this.#attempts, typeof about === 'string' ? { member: about } : { quorums: about });
        return true;
      } catch (error) {
        this.#obstacle = `"${name}" failed at ${asked?.node}: ${errorMessage(error)}`;
        return false;
      }
    };
  }

  /** The leader, or else any member. Null: the steps get no faults. */
  async #victim(signal: AbortSignal): Promise<string | null> {
    if (!this.#hasFaults) return null;
    return ((await leaderAmong(this.#present, this.#parts.clock, signal)) ?? this.#present.at(-1))?.node ?? null;
  }

  #sides(victim: string): readonly (readonly string[])[] {
    return [[victim], [...this.#running].filter((node) => node !== victim)];
  }

  async #settle(state: 'first' | 'changed', signal: AbortSignal): Promise<void> {
    this.#state = state;
    await Promise.all(this.#present.map((node) => node.ready(this.#parts.readyTimeoutMs, signal)));
  }

  #named(name: string): RollingNode {
    return nodeNamed(name, this.#parts.nodes);
  }

  get #present(): readonly RollingNode[] {
    return this.#parts.nodes.filter(({ node }) => this.#parts.membership.present.has(node));
  }
}
