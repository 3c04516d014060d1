import { invariant } from '#foundation';
import type { CallRule, Fault, NodeCalls, ProbeResult, RuleHits, SystemCall } from '#interfaces';
import { becomesHealthy } from './becomes-healthy.ts';
import type { PreparedFault } from './begun-faults.ts';
import { doNotWait, type FaultyNode } from './faulty-node.ts';
import { KillFault } from './kill-fault.ts';
import { afterFault, combineObservations, type NodeFaultParts } from './node-fault.ts';
import { PowerFault } from './power-fault.ts';
import { waitOnClock } from './wait-on-clock.ts';

type CallFaultParts = NodeFaultParts<Extract<Fault, { kind: 'delay' | 'crash' | 'error' }>>;
type Victim = { readonly node: FaultyNode; readonly calls: NodeCalls; hits: readonly RuleHits[] };

const lookEveryMs = 10;
/** How long a probe waits for the first hit. */
const hitTimeoutMs = 500;
/** How long a node may act on an error before its ending. */
const afterErrorMs = 300;

/**
 * Applies rules to the system calls of nodes. The proof is a call that the first rule has hit; without one, the window is idle. If the fault
 * has an ending, all its nodes end when one of them is hit. A node that got an error may exit, and is restarted when the fault is healed.
 */
export class CallFault implements PreparedFault {
  readonly fault: CallFaultParts['fault'];
  readonly #parts: CallFaultParts;
  readonly #isError: boolean;
  /** The nodes that ran when the fault began. Others are not started, so that their own failure stays visible. */
  readonly #victims: Victim[] = [];
  #ending: PreparedFault | null = null;
  #work: Promise<void> = Promise.resolve();
  #isHealing = false;

  constructor(parts: CallFaultParts) {
    this.fault = parts.fault;
    this.#parts = parts;
    this.#isError = parts.fault.kind === 'error';
  }

  async begin(signal: AbortSignal): Promise<void> {
    for (const node of this.#parts.nodes) {
      const { calls } = node;
      invariant(calls !== undefined, 'a fault at system calls targets nodes that can be traced', { node: node.node });
      if ((await node.life()) !== null) this.#victims.push({ node, calls, hits: [] });
    }
    if (this.#isError) for (const { node } of this.#victims) node.expectEnd?.(this.fault, true);
    const arming = this.#victims.map(({ calls }) => calls.arm(this.fault.rules));
    await Promise.allSettled(arming);
    await Promise.all(arming);
    if (this.fault.ending !== null) this.#work = this.#endAtHit(signal);
    this.#work.catch(() => undefined); // probes and healing report it
  }

  async probe(signal: AbortSignal): Promise<ProbeResult> {
    if (this.#isHealing) return this.#probeHealed();
    if (this.#victims.length === 0) return { effective: false, healed: true, evidence: 'the nodes were already down' };
    const isHit = await waitOnClock(this.#parts.clock, () => this.#isHit(), { timeoutMs: hitTimeoutMs, signal });
    if (!isHit) return { effective: true, isIdle: true, healed: false, evidence: this.#missText() };
    await this.#work;
    const ending = await this.#ending?.probe(signal);
    const evidence = [...this.#hitTexts(), ...(ending === undefined ? [] : [ending.evidence])].join('; ');
    return {
      effective: ending?.effective ?? true,
      healed: false,
      evidence,
      ...(ending?.isIdle === true && { isIdle: true }),
    };
  }

  async struck(): Promise<string | null> {
    if (this.fault.ending === null) await this.#untilHit();
    else await this.#work.catch(() => undefined);
    return this.#hitVictims[0]?.node.node ?? null;
  }

  async heal(signal: AbortSignal): Promise<void> {
    const wasHealing = this.#isHealing;
    this.#isHealing = true;
    if (!wasHealing) await this.#disarm();
    await Promise.all(this.#victims.map(({ node }) => this.#restore(node, signal)));
  }

  async #disarm(): Promise<void> {
    await Promise.all(this.#victims.map(({ calls }) => calls.disarm()));
    await this.#work.catch(() => undefined); // the nodes have to run again in any case
    await this.#isHit();
    // A node may have halted just now. After an error it may be about to exit, or refuse to work until it is restarted.
    const stuck = this.#ending === null && (this.#isError || this.fault.ending !== null) ? this.#hitVictims : [];
    const graceMs = this.fault.rules[0]?.graceMs;
    if (graceMs !== undefined && (await Promise.all(stuck.map(({ node }) => node.life()))).some(Boolean))
      await this.#parts.clock.sleep(graceMs);
    await Promise.all(stuck.map(({ node }) => node.kill()));
  }

  async #restore(node: FaultyNode, signal: AbortSignal): Promise<void> {
    const isEnded = this.#ending !== null || this.#hitVictims.some((victim) => victim.node === node);
    const { fault, readyTimeoutMs: timeoutMs } = this.#parts;
    // Without a wait, nobody sees the end of the start. A later exit must not pass for a part of it.
    if (isEnded && this.#isError && timeoutMs !== doNotWait)
      return node.recover({ fault, from: `a failed ${fault.rules[0]?.call}`, timeoutMs }, signal);
    if (!isEnded || this.#isError) node.expectEnd?.(fault, false);
    if (isEnded && (this.#isError || fault.ending !== null)) await node.start(timeoutMs, signal);
  }

  async #endAtHit(signal: AbortSignal): Promise<void> {
    const { clock, fault } = this.#parts;
    if (!(await this.#untilHit())) return;
    if (this.#isError) await clock.sleep(afterErrorMs);
    const parts = { ...this.#parts, nodes: this.#victims.map(({ node }) => node), mayHaveExited: this.#isError };
    const ending: PreparedFault =
      fault.ending === 'power' ? new PowerFault({ ...parts, keepsNames: fault.keepsNames }) : new KillFault(parts);
    this.#ending = ending;
    await ending.begin(signal);
  }

  /** False: the heal came first. */
  async #untilHit(): Promise<boolean> {
    const { clock } = this.#parts;
    const startNs = clock.nowNs();
    while (!(await this.#isHit())) {
      if (this.#isHealing || this.#victims.length === 0) return false;
      // Looks are skipped until something happens. The pause after a hit stays, so that the last packets of a node can arrive or not.
      await Promise.race(this.#victims.map(async ({ calls }) => calls.untilHit?.()));
      await clock.sleep(lookEveryMs - (Math.round((clock.nowNs() - startNs) / 1e6) % lookEveryMs));
    }
    return true;
  }

  async #isHit(): Promise<boolean> {
    for (const victim of this.#victims) victim.hits = await victim.calls.hits();
    return this.#hitVictims.length > 0;
  }

  get #hitVictims(): readonly Victim[] {
    return this.#victims.filter(({ hits: [first] }) => first !== undefined && first.count > 0);
  }

  #hitTexts(): readonly string[] {
    return this.#victims.flatMap(({ node, hits }) =>
      this.fault.rules.flatMap((rule, place) => {
        const { count = 0, first = null } = hits[place] ?? {};
        return first === null ? [] : [hitText(node.node, rule, count, first)];
      }),
    );
  }

  #missText(): string {
    const [rule] = this.fault.rules;
    invariant(rule !== undefined, 'a fault at system calls has a rule');
    const { call, files, nth } = rule;
    const names = this.#victims.map(({ node }) => node.node).join(', ');
    return `${names} made ${nth === 1 ? `no ${call}` : `fewer than ${nth} ${call}s`} of ${files ?? 'a file'}`;
  }

  async #probeHealed(): Promise<ProbeResult> {
    const seen = this.#victims.map(async ({ node }) => {
      const isReady = await becomesHealthy(node, this.#parts.clock);
      return afterFault(node.node, isReady);
    });
    return combineObservations(await Promise.all(seen));
  }
}

/** For example `n1 crashed after rename of data/state.new to data/state`. */
function hitText(node: string, { call, outcome, delayMs }: CallRule, count: number, first: SystemCall): string {
  // The node chose the names, and they end up in a terminal.
  const where = `${first.name} of ${first.path}${first.to === undefined ? '' : ` to ${first.to}`}`.replaceAll(
    /\p{Cc}/gu,
    '?',
  );
  if (outcome === 'halt-after') return `${node} crashed after ${where}`;
  if (outcome === 'halt-before')
    return `${node} crashed before ${where}${delayMs > 0 ? `, which had waited ${delayMs} ms` : ''}`;
  const what = outcome === 'run' ? `waited ${delayMs} ms` : `got ${outcome}`;
  return count === 1 ? `${node} ${what} at ${where}` : `${node} ${what} at ${count} ${call}s, first at ${where}`;
}
