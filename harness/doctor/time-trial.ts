import { type Op, readHistory } from '#checker';
import { type AnswerPart, together, UsageError } from '#foundation';
import type { RunWorkload } from '#harness/judge';
import type { PlannedTest } from '#harness/plan';
import type { Cluster, PromisedTime, Recorder } from '#interfaces';
import { clientNodes, exposedNodes, leaderNodes, performSchedule, promisedTimes, timesOf } from '#nemesis';
import type { PlanTrial } from './check-declarations.ts';
import type { CheckFinding } from './check-findings.ts';
import { type MeasuredTimes, measuredTimes } from './measured-times.ts';
import { margin, type ProposedTime, proposedTime } from './proposed-time.ts';
import type { TrialRuns } from './trial-runs.ts';

/** `without`: the faults that the system need not survive. */
type Parts = Readonly<{
  test: PlannedTest;
  workload: RunWorkload;
  plan: PlanTrial;
  without: readonly string[];
}>;

/** Running nodes with their history. `work` lets the clients go on until `isOver`. */
type LiveCluster = Readonly<{
  cluster: Cluster;
  ops: readonly Op[];
  recorder: Recorder;
  work(isOver: () => boolean, signal: AbortSignal): Promise<void>;
}>;

/** The fault of one attempt. Without `node`, it hits the leader. */
type Attempt = Readonly<{ kind: 'partition' | 'kill'; node?: string }>;

/** The others may go on for a moment, until they miss the node. */
const heldMsMin = 5000;
const killedMs = 1500;
const everyMs = 100;
/** A simulated fault cannot end early. So longer ones follow only if they are needed, and get few operations. */
const simulated = { firstSeconds: 8, secondSeconds: 60, firstRate: 10, laterRate: 4 } as const;

/** Measures the failover and the recovery of a system once, and proposes times for its definition. */
export class TimeTrial {
  readonly times: Partial<Record<PromisedTime['key'], ProposedTime>> = {};
  readonly #parts: Parts;
  readonly #waitSeconds: number;
  #measured: MeasuredTimes | string = 'the nodes and the clients have to work first';
  /** The same after a kill, if the cut has taken effect. A node may need much longer to rejoin after a restart. */
  #restarted: MeasuredTimes | null = null;

  constructor(parts: Parts) {
    this.#parts = parts;
    // It also waits beyond a stated time, to tell how much is missing.
    const usual = promisedTimes({ startSeconds: (parts.test.system.readyTimeoutMs ?? 0) / 1000 });
    const { failover, recovery } = timesOf(parts.test.profile);
    this.#waitSeconds = Math.ceil(Math.max(usual.failover.waitMs, failover.waitMs, recovery.waitMs) / 1000);
  }

  /** Heals a kill soon, and a cut as soon as it has lasted for a while and the others take writes. */
  onCluster({ cluster, ops, recorder, work }: LiveCluster, signal: AbortSignal): Promise<void> {
    return this.#attempt(async (attempt) => {
      const { schedule } = (await this.#planned(attempt, this.#waitSeconds)).plan;
      if (schedule.kind === 'dense') return null;
      const from = ops.length;
      const history = (): readonly Op[] => ops.filter(({ process }, index) => index >= from || process !== 'nemesis');
      const end = new AbortController();
      let isOver = false;
      let deadlineNs = Infinity;
      const watch = async (either: AbortSignal): Promise<void> => {
        for (; !isOver; await cluster.clock.sleep(everyMs, either)) {
          const { window, failover, recovery } = this.#read(history(), attempt) ?? {};
          if (window === undefined || recovery === undefined) continue;
          const heldMs = (window.endNs - window.injectedNs) / 1e6;
          if (failover === undefined ? heldMs >= killedMs : failover.ms !== null && heldMs >= heldMsMin) end.abort();
          isOver ||= recovery.ms !== null || cluster.clock.nowNs() > deadlineNs;
        }
      };
      const disturb = async (either: AbortSignal): Promise<void> => {
        await performSchedule({ schedule: schedule.steps, cluster, recorder, signal: either, calm: () => end.signal });
        deadlineNs = cluster.clock.nowNs() + this.#waitSeconds * 1e9;
        isOver ||= this.#read(history(), attempt)?.window.outcome !== 'effective';
      };
      await together(signal, [(either) => work(() => isOver, either), watch, disturb]);
      return this.#read(history(), attempt);
    });
  }

  /** `earlier`: the history of a run that may already have a kill. */
  inSimulation(runs: TrialRuns, earlier: readonly Op[]): Promise<void> {
    const { firstSeconds, secondSeconds, firstRate, laterRate } = simulated;
    const lengths = [firstSeconds, secondSeconds].filter((seconds) => seconds < this.#waitSeconds);
    return this.#attempt(async (attempt) => {
      let seen = attempt.kind === 'kill' ? this.#read(earlier, attempt) : null;
      for (const seconds of [...lengths, this.#waitSeconds]) {
        if (seen !== null && seen.failover?.ms !== null && seen.recovery.ms !== null) break;
        const run = await runs.execute(
          await this.#planned(attempt, seconds, seconds > firstSeconds ? laterRate : firstRate),
        );
        seen = this.#read((await readHistory(run.files.history)).ops, attempt);
        if (seen?.window.outcome !== 'effective') break;
      }
      return seen;
    });
  }

  /** Reports the times, or why there are none. Returns the lines to paste. */
  conclude(tell: (finding: CheckFinding) => void): AnswerPart {
    const measured = this.#measured;
    if (typeof measured === 'string') tell({ kind: 'skipped', text: `times: nothing was measured: ${measured}` });
    else
      for (const name of ['failover', 'recovery'] as const) {
        const restarted = name === 'recovery' ? this.#restarted : null;
        const slower =
          restarted && (restarted.recovery.ms ?? Infinity) > (measured.recovery.ms ?? Infinity) ? restarted : measured;
        const [time, promised] = [slower[name], timesOf(this.#parts.test.profile)[name]];
        if (time === undefined) continue;
        const [proposal, finding] = proposedTime(promised, time, eventOf(name, slower));
        this.times[promised.key] = proposal;
        tell(finding);
      }
    const lines = Object.entries(this.times).flatMap(([key, { measured: seconds, proposed }]) =>
      proposed === null ? [] : `  ${key}: ${proposed} # measured once: ${seconds} s`,
    );
    const head = `You can promise these times, which are ${margin.factor} times the measurement and at least ${margin.leastSeconds} s:`;
    return { items: lines.length === 0 ? [] : [head, ...lines], isNeverCut: true };
  }

  /** Tries one cut after the other, until one takes effect, and then a kill. */
  async #attempt(measure: (attempt: Attempt) => Promise<MeasuredTimes | null>): Promise<void> {
    const { test, workload, without } = this.#parts;
    const holdsLocks = workload.parts.some((part) => part.holdsLocks === true);
    this.#measured = holdsLocks
      ? 'clients may wait for a lock; name another --workload'
      : 'no node may be cut off or killed';
    for (const attempt of holdsLocks ? [] : attemptsOf(test, without)) {
      const cut = typeof this.#measured === 'string' ? null : this.#measured;
      // A cluster that has not recovered from the cut would be blamed for the kill too.
      if (cut !== null && (attempt.kind !== 'kill' || cut.recovery.ms === null)) continue;
      const seen = await measure(attempt).catch((error: unknown) => {
        if (!(error instanceof UsageError)) throw error;
        return error.message;
      });
      const result =
        typeof seen === 'string' || seen?.window.outcome === 'effective'
          ? seen
          : seen === null
            ? 'no fault was injected'
            : `"${seen.window.text}": ${seen.window.evidence}`;
      if (cut === null) this.#measured = result;
      else if (typeof result !== 'string') this.#restarted = result;
    }
  }

  #planned(attempt: Attempt, heldSeconds: number, rateMax = Infinity): Promise<PlannedTest> {
    const [seconds, rate] = [String(2 * heldSeconds), Math.min(rateMax, Number(this.#parts.test.plan.ratePerSecond))];
    const nemesis = `${attempt.kind === 'kill' ? 'kill' : 'partition:isolate'}@${attempt.node ?? 'leader'}`;
    return this.#parts.plan({ nemesis, nemesisInterval: seconds, timeLimit: seconds, rate: String(rate) });
  }

  #read(history: readonly Op[], attempt: Attempt): MeasuredTimes | null {
    const { test, workload } = this.#parts;
    return measuredTimes(history, { ...attempt, clients: clientNodes(test.plan), partOf: workload.partOf });
  }
}

/** The event from which a time counts. */
function eventOf(name: 'failover' | 'recovery', { victim, failover }: MeasuredTimes): string {
  if (name === 'failover') return `${victim} was cut off`;
  return failover === undefined ? `the restart of ${victim} began` : 'that cut had ended';
}

/** A cut of the leader, or else of another node that may be missing. A kill comes last. */
function attemptsOf({ plan, system: { quorums } }: PlannedTest, without: readonly string[]): readonly Attempt[] {
  const exposed = (kind: string): readonly string[] => (without.includes(kind) ? [] : exposedNodes(plan, { kind }));
  const spare = exposed('partition').filter((node) => {
    const others = 2 ** plan.nodes.length - 1 - 2 ** plan.nodes.indexOf(node);
    return !without.includes('partition:isolate') && quorums.isPhase1(others) && quorums.isClassic(others);
  });
  return [
    ...(leaderNodes(plan).every((node) => spare.includes(node)) ? [{ kind: 'partition' } as const] : []),
    ...spare.slice(0, 1).map((node) => ({ kind: 'partition', node }) as const),
    ...exposed('kill')
      .slice(0, 1)
      .map((node) => ({ kind: 'kill', node }) as const),
  ];
}
