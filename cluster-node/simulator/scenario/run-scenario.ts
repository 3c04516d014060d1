import {
  defaultProtocolOptions,
  JournalDamage,
  type Message,
  mutants,
  paxosRules,
  type Rules,
  roundWords,
  rulesWith,
  type TraceEvent,
} from '#cluster-node';
import { InvariantViolation, invariant } from '#foundation';
import { nodeNames, parseQuorumSystem, type QuorumSystem } from '#quorums';
import { QuorumMasks } from '../cluster/oracles/quorum-masks.ts';
import { OracleViolation } from '../cluster/oracles/violation.ts';
import { SimCluster } from '../cluster/sim-cluster.ts';
import type { SimEvent, SimObserver } from '../cluster/sim-event.ts';
import type { MessageFate } from '../cluster/sim-network.ts';
import { Coverage } from './coverage.ts';
import { fingerprintOf } from './fingerprint-of.ts';
import { HeldMessages } from './held-messages.ts';
import { judgeClients } from './judge-clients.ts';
import { MessageRules } from './message-rules.ts';
import { SimFaults } from './perform-faults.ts';
import { type ClientHistories, SimClients } from './sim-clients.ts';
import type { SimJudge, SimOutcome, SimViolation } from './sim-outcome.ts';
import type { SimScenario } from './sim-scenario.ts';

export type ScenarioOptions = Readonly<{
  /** Overrides the rules of the scenario's mutant. */
  rules?: Rules;
  /** Ends the run after this number of events, and checks the partial run. */
  until?: number;
  /** Polled periodically. True ends the run, and the partial run is checked. */
  isStopped?: () => boolean;
  /** Whether oracles check the run; client histories are always checked. Default: on. */
  oracles?: 'on' | 'off';
  /** Receives every event. */
  observer?: SimObserver;
  /** Receives each oracle violation, and the run continues unless it throws. Absent: the run ends with the violation. */
  onViolation?: (violation: OracleViolation) => void;
  /** Receives the client histories before they are checked. */
  onHistories?: (histories: ClientHistories) => void;
}>;

/** The interval between checks of whether a healed cluster has settled. */
const reviewMs = 20;
/** The number of events between two calls of `isStopped`. */
const eventsPerQuestion = 4_096;
/** If the survivors cannot elect a leader, the run continues for this long to check that they decide nothing. */
const idleMs = 6_000;
/** After a quorum is lost, messages in flight and their effects end within this time plus the message delay. */
const drainMs = 2_000;

/**
 * Runs a scenario to its end, to its first violation, or until it is stopped. Synchronous, and a function of the
 * scenario alone: the same one gives the same outcome, event by event.
 *
 * ```ts
 * const { violation, hash } = runScenario(drawScenario(4711));
 * ```
 */
export function runScenario(scenario: SimScenario, options: ScenarioOptions = {}): SimOutcome {
  return new ScenarioRun(scenario, options).run();
}

class ScenarioRun {
  readonly #scenario: SimScenario;
  readonly #options: ScenarioOptions;
  readonly #names: readonly string[];
  readonly #cluster: SimCluster;
  readonly #clients: SimClients;
  readonly #faults: SimFaults;
  readonly #coverage: Coverage;
  /** Null if no rule holds messages back. */
  readonly #held: HeldMessages | null;
  readonly #hasOracles: boolean;
  /** The scenario's initial quorums, and those that it may change to. */
  readonly #quorums: readonly QuorumMasks[];
  #nextReviewMs = 0;
  #nextQuestion = eventsPerQuestion;
  #wasStopped = false;
  #isHealed = false;
  #halted: string | null = null;
  /** The time from which nothing new may be decided, because too few nodes survive; null: enough survive. */
  #quorumLostMs: number | null = null;

  constructor(scenario: SimScenario, options: ScenarioOptions) {
    this.#scenario = scenario;
    this.#options = options;
    this.#names = nodeNames(scenario.system);
    this.#quorums = systemsIn(scenario).map((system) => new QuorumMasks(system));
    this.#coverage = new Coverage(scenario.reads);
    this.#held = scenario.messages.some(({ action }) => action.kind === 'hold-back')
      ? new HeldMessages(this.#names.length, (until) => this.#coverage.onHeldBack(until))
      : null;
    const rules = options.rules ?? rulesOf(scenario);
    const { system, reads, onBrokenPick, roundsBy, network, disk, seed } = scenario;
    const oracles = options.oracles !== 'off' && scenario.judgedBy !== 'clients';
    this.#hasOracles = oracles;
    this.#cluster = new SimCluster(
      {
        quorums: system,
        reads,
        onBrokenPick,
        roundsBy,
        rules,
        network,
        disk,
        seed,
        ...(scenario.uptimeMs !== undefined && { uptimeMs: scenario.uptimeMs }),
        snapshotBytes: scenario.snapshotBytes,
        oracles,
        // a mutant has to be convicted by the rule that it breaks
        checksLeaders: scenario.mutant === null,
        onViolation: options.onViolation,
        ...this.#messageRules(),
      },
      { observe: (event) => this.#observe(event) },
    );
    const nodeNamed = (name: string): number => this.#names.indexOf(name);
    const untilMs = scenario.healAtMs + scenario.settleMs;
    this.#clients = new SimClients(this.#cluster, { operations: scenario.operations, untilMs }, nodeNamed);
    this.#faults = new SimFaults(scenario, this.#cluster, ({ kind }) => {
      if (kind === 'pause') this.#coverage.count('pause');
    });
  }

  run(): SimOutcome {
    const { healAtMs, settleMs } = this.#scenario;
    let violation: SimViolation | null;
    try {
      this.#cluster.start();
      // This advances time to the heal even if no other event is scheduled.
      this.#cluster.time.after(healAtMs, () => undefined);
      this.#cluster.run(healAtMs, () => this.#isStopped());
      if (!this.#wasStopped) {
        this.#heal();
        const watchMs = this.#mustMakeProgress() ? settleMs : Math.min(settleMs, idleMs);
        this.#settleUntil(healAtMs + watchMs);
        if (!this.#wasStopped && !this.#isSettled() && this.#mustContinue()) this.#settleUntil(healAtMs + settleMs);
      }
      violation = this.#judge();
    } catch (error) {
      violation = this.#violationOf(error);
    }
    return this.#outcome(violation);
  }

  #settleUntil(untilMs: number): void {
    this.#cluster.run(untilMs, () => this.#isStopped() || this.#isReviewedAndSettled());
  }

  #heal(): void {
    this.#isHealed = true;
    this.#faults.heal();
    this.#held?.heal();
    const survivors = this.#survivors();
    if (this.#mustMakeProgress()) this.#coverage.onHealed(survivors);
    const { network, faults } = this.#scenario;
    const mayDecide = (quorums: QuorumMasks): boolean =>
      quorums.isHeldBy('classic', survivors) || quorums.isHeldBy('fast', survivors);
    if (this.#quorums.some(mayDecide)) return this.#letGo();
    const slowest = Math.max(0, ...faults.map((fault) => (fault.kind === 'slow-links' ? fault.extraMs : 0)));
    this.#quorumLostMs = this.#cluster.time.nowMs + drainMs + 10 * network.delayMaxMs + slowest;
    this.#letGo();
  }

  /** Switches nodes from rounds by request to timeouts, so that a leader is elected again. */
  #letGo(): void {
    if (this.#scenario.roundsBy !== 'request') return;
    for (const node of this.#cluster.nodes) node.deliver({ kind: 'rounds-by-timeouts' });
  }

  /** The nodes that are up after healing, as a bit mask. */
  #survivors(): number {
    const { lostForGood } = this.#scenario;
    return this.#names.reduce(
      (set, name, node) => (lostForGood.includes(name) || this.#faults.isDamaged(node) ? set : set | (1 << node)),
      0,
    );
  }

  #isStopped(): boolean {
    const { until, isStopped } = this.#options;
    const { events } = this.#cluster.hash;
    if (until !== undefined && events >= until) this.#wasStopped = true;
    if (isStopped !== undefined && events >= this.#nextQuestion) {
      this.#nextQuestion = events + eventsPerQuestion;
      if (isStopped()) this.#wasStopped = true;
    }
    return this.#wasStopped;
  }

  #isReviewedAndSettled(): boolean {
    const { nowMs } = this.#cluster.time;
    if (nowMs < this.#nextReviewMs) return false;
    this.#nextReviewMs = nowMs + reviewMs;
    return this.#halted !== null || this.#isSettled();
  }

  /** True when no command waits at a running node, and all running nodes have executed the same number of instances. */
  #isSettled(): boolean {
    if (this.#clients.isWaiting) return false;
    const living = this.#cluster.nodes.filter(({ isRunning }) => isRunning);
    return new Set(living.map(({ status }) => status?.applied)).size <= 1 && living.length > 0;
  }

  #judge(): SimViolation | null {
    const histories = this.#clients.histories();
    this.#options.onHistories?.(histories);
    const seen = judgeClients(histories);
    if (seen !== null) return this.#violation(seen.judge, seen.message);
    if (this.#halted !== null) return this.#violation('halt', this.#halted);
    if (this.#wasStopped || this.#isSettled() || !(this.#mustMakeProgress() || this.#mustContinue())) return null;
    return this.#violation('stall', this.#stallText());
  }

  /**
   * A phase-1 and a classic quorum can elect a leader, and decide everything. A quorum change needs both the old and the
   * new quorums.
   */
  #mustMakeProgress(): boolean {
    const survivors = this.#survivors();
    return this.#quorums.every(
      (quorums) => quorums.isHeldBy('phase1', survivors) && quorums.isHeldBy('classic', survivors),
    );
  }

  /** Survivors that cannot elect a leader may still have an irreplaceable one. */
  #mustContinue(): boolean {
    return !this.#mustMakeProgress() && this.#cluster.oracles?.irreplaceable?.mustContinue(this.#survivors()) === true;
  }

  #stallText(): string {
    const states = this.#cluster.nodes.map(({ name, status }) => {
      const reported = status === null ? null : { ...status, round: roundWords(status.round, this.#names) };
      return `${name} ${JSON.stringify(reported)}`;
    });
    const waiting = this.#clients.waiting().join(', ');
    const problem = waiting === '' ? 'node states still differ' : `${waiting} still not answered`;
    return `${problem} ${this.#scenario.settleMs} ms after healing; ${states.join('; ')}`;
  }

  /** Absent if the scenario has no message rules. */
  #messageRules(): Readonly<{ fateOf?: (from: number, to: number, message: Message) => MessageFate | null }> {
    if (this.#scenario.messages.length === 0) return {};
    const rules = new MessageRules(this.#scenario.messages, this.#names);
    return {
      fateOf: (from, to, message) => {
        const fate = rules.fateOf(from, to, message, this.#cluster.nowMs);
        if (fate !== null) this.#coverage.count('message ruled');
        return fate?.kind === 'hold-back' ? (this.#held?.fateOf(to, message, fate) ?? null) : fate;
      },
    };
  }

  #observe(event: SimEvent): void {
    this.#coverage.observe(event);
    this.#options.observer?.observe(event, this.#cluster);
    const { kind } = event;
    if (kind === 'stepped') this.#held?.onStepped(event.node, event.input, event.effects);
    if (kind === 'stepped' && event.input.kind === 'start' && this.#isHealed) this.#letGo();
    else if (kind === 'trace') this.#judgeProgress(event.trace);
    else if (kind === 'answered') this.#clients.onAnswer(event.node, event.value, event.outcome);
    else if (kind === 'crashed') this.#clients.onCrashed(event.node);
    else if (kind === 'damaged' || kind === 'halted') this.#onStopped(event);
  }

  /** A failed sync must stop a node, and injected damage must keep it from starting. Any other stop is a violation. */
  #onStopped(event: Extract<SimEvent, { kind: 'damaged' | 'halted' }>): void {
    const { kind, node, reason } = event;
    if (kind === 'damaged' && this.#faults.isDamaged(node)) return this.#coverage.count('corrupted journal noticed');
    if (event.kind === 'halted' && event.isAfterFailedSync === true) return;
    const verb = kind === 'damaged' ? 'finds its journal damaged' : 'stopped';
    this.#halted ??= `${this.#names[node]} ${verb}: ${reason}`;
  }

  /** A command submitted after the quorum was lost must not be decided. @throws OracleViolation */
  #judgeProgress(event: TraceEvent): void {
    if (this.#quorumLostMs === null || !this.#hasOracles || event.kind !== 'decided') return;
    const invokedAtMs = this.#clients.invokedAtMs(event.value);
    if (invokedAtMs === null || invokedAtMs < this.#quorumLostMs) return;
    throw new OracleViolation(
      'progress-without-quorum',
      `${event.value}, asked for at ${invokedAtMs} ms, is decided, though too few nodes are left`,
    );
  }

  #violationOf(error: unknown): SimViolation {
    if (error instanceof OracleViolation) return this.#violation(error.oracle, error.message, error.storedWords);
    if (error instanceof InvariantViolation || error instanceof JournalDamage)
      return this.#violation('halt', error.message);
    throw error;
  }

  #violation(judge: SimJudge, message: string, stored = message): SimViolation {
    const fingerprint = fingerprintOf(judge, stored, this.#names);
    return { judge, fingerprint, message, atEvent: this.#cluster.hash.events, atMs: this.#cluster.time.nowMs };
  }

  #outcome(violation: SimViolation | null): SimOutcome {
    for (const { status } of this.#cluster.nodes) this.#coverage.count('lease read', status?.leaseReads ?? 0);
    return {
      violation,
      events: this.#cluster.hash.events,
      endedAtMs: this.#cluster.time.nowMs,
      hash: this.#cluster.hash.hex,
      leaders: this.#faults.leaders,
      operations: this.#clients.counts,
      coverage: this.#coverage.counts,
    };
  }
}

function systemsIn({ system, faults }: SimScenario): readonly QuorumSystem[] {
  return [system, ...faults.flatMap((fault) => (fault.kind === 'quorums' ? [parseQuorumSystem(fault.quorums)] : []))];
}

function rulesOf({ protocol, mutant, votesPerPart, keptInstances }: SimScenario): Rules {
  const found = mutant === null ? { rules: paxosRules } : mutants.get(mutant);
  invariant(found !== undefined, 'a scenario names a mutant that exists', { mutant });
  const rules = rulesWith(found.rules, { ...defaultProtocolOptions, ...protocol });
  if (votesPerPart === undefined && keptInstances === undefined) return rules;
  return {
    ...rules,
    votesPerPart: votesPerPart ?? rules.votesPerPart,
    keptInstances: keptInstances ?? rules.keptInstances,
  };
}
