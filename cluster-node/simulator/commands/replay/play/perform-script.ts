import { assertNever, invariant, OperatingError } from '#foundation';
import type { ActiveFault, Fault, HeldMessage, PlayStage, Steering, StepOutcome } from '#interfaces';
import { FaultActions } from '#nemesis';
import { PlayClients } from './play-clients.ts';
import type { PlayScript, PlayStep } from './play-script.ts';
import { SilenceWindow } from './silence-window.ts';
import { stepWords } from './step-words.ts';

/** The time limit of a step, as long as no earlier step is missing. */
const patienceMs = 5_000;
/** The time limit after a missing step. It is short, because the steps that depend on it will not happen either. */
const impatienceMs = 300;
const lookEveryMs = 5;
/** The assumed delivery time for a node that does not count its messages. */
const onTheWayMs = 30;
const statusTimeoutMs = 1_000;

/**
 * Performs the steps of a script in order on a steered cluster, then ends the steering. A step that does not happen is reported but is not
 * an error, because safe quorums prevent some steps.
 * @throws InvariantViolation when the cluster is not steered
 */
export async function performScript(script: PlayScript, stage: PlayStage): Promise<readonly StepOutcome[]> {
  return new ScriptPerformer(script, stage).perform();
}

class ScriptPerformer {
  readonly #script: PlayScript;
  readonly #stage: PlayStage;
  readonly #steering: Steering;
  readonly #clients: PlayClients;
  readonly #killed = new Map<string, ActiveFault>();
  readonly #turned = new Map<string, ActiveFault>();
  /** The expected number of received messages for each node, since its last start. */
  readonly #due = new Map<string, number>();
  #patienceMs = patienceMs;
  /** The node starts in progress. They run concurrently. */
  #starting: Promise<void>[] = [];
  /** The previous step of a paced script: its time in the simulation, and the time at which it was performed. */
  #before: Readonly<{ atMs: number; doneNs: number }> | null = null;

  constructor(script: PlayScript, stage: PlayStage) {
    const { steering } = stage.cluster;
    invariant(steering !== undefined && steering !== null, 'a script needs a steered cluster');
    this.#script = script;
    this.#stage = stage;
    this.#steering = steering;
    this.#clients = new PlayClients(stage);
  }

  async perform(): Promise<readonly StepOutcome[]> {
    const { cluster, recorder, signal } = this.#stage;
    const silence = new SilenceWindow(cluster, this.#steering, recorder);
    const outcomes: StepOutcome[] = [];
    let isSeen = false;
    silence.begins();
    const { steps } = this.#script;
    for (const [place, step] of steps.entries()) {
      signal.throwIfAborted();
      if (step.kind !== 'restart') await this.#started();
      await this.#pace(step.atMs);
      const done = await this.#perform(step);
      const missing =
        step.kind === 'deliver' && !isWith(step, steps[place + 1]) ? [...done, ...(await this.#arrival(step))] : done;
      if (missing.length > 0) this.#patienceMs = impatienceMs;
      outcomes.push({ step: stepWords(step), missing });
      if (isSeen || this.#steering.gate.held.length === 0) continue;
      isSeen = true;
      silence.isSeen('injected');
    }
    await this.#started();
    silence.isSeen('before-heal');
    for (const fault of [...this.#killed.values(), ...this.#turned.values()]) await fault.heal(signal);
    await silence.ends();
    await this.#clients.ended();
    return outcomes;
  }

  /** Performs the step, and returns the parts that did not happen. */
  async #perform(step: PlayStep): Promise<readonly string[]> {
    const { signal, cluster } = this.#stage;
    switch (step.kind) {
      case 'deliver':
        return this.#deliver(step);
      case 'withhold':
        return this.#unless(() => this.#find(step) !== undefined, 'no matching message was sent');
      case 'ask':
        this.#clients.ask(step.node, step.value);
        await cluster.clock.sleep(onTheWayMs, signal);
        return [];
      case 'answered':
        return this.#unless(() => !this.#clients.isWaiting(step.node, step.value), 'no response arrived');
      case 'begin-round':
        return this.#unless(() => this.#begins(step), 'the node is not running');
      case 'recover':
        await this.#steering.recover(step.node, step.instance);
        return [];
      case 'change-quorums':
        this.#clients.waitFor(step.node, this.#steering.changeQuorums(step.node, step.quorums));
        await cluster.clock.sleep(onTheWayMs, signal);
        return [];
      case 'let-go':
        await this.#steering.leaveToTimeouts(step.node);
        return [];
      case 'kill':
        this.#killed.set(step.node, await this.#inject({ kind: 'kill', nodes: [step.node] }));
        return [];
      case 'restart':
        this.#starting.push(this.#killed.get(step.node)?.heal(signal) ?? Promise.resolve());
        this.#killed.delete(step.node);
        this.#due.delete(step.node);
        return [];
      case 'turn-clock': {
        const { node, skew } = step;
        const turned = await this.#inject({ kind: 'clock', variant: skew.kind, skews: { [node]: skew } });
        this.#turned.set(node, turned);
        return skew.kind === 'jump' && !(await turned.probe(signal)).effective ? ['the clock did not change'] : [];
      }
      case 'right-clock':
        await this.#turned.get(step.node)?.heal(signal);
        this.#turned.delete(step.node);
        return [];
      default:
        return assertNever(step);
    }
  }

  /**
   * Waits until started nodes are connected, since earlier messages would be lost. Does not wait while a node is down, because the others
   * cannot connect to it.
   */
  async #started(): Promise<void> {
    if (this.#starting.length === 0) return;
    await Promise.all(this.#starting.splice(0));
    if (this.#killed.size > 0) return;
    try {
      await this.#stage.cluster.ready(patienceMs, this.#stage.signal);
    } catch (error) {
      if (!(error instanceof OperatingError)) throw error; // later steps reveal a node that has stopped again
    }
  }

  /** False when the node has stopped, or has only just been started. */
  async #begins({ node, roundKind }: Extract<PlayStep, { kind: 'begin-round' }>): Promise<boolean> {
    try {
      await this.#steering.beginRound(node, roundKind);
      return true;
    } catch (error) {
      if (error instanceof OperatingError && error.code === 'ROUND_NOT_BEGUN') return false;
      throw error;
    }
  }

  #inject(fault: Fault): Promise<ActiveFault> {
    return new FaultActions(this.#stage).add('script', fault);
  }

  /** Releases one held message that matches the link and the content of the step. */
  async #deliver(step: Deliver): Promise<readonly string[]> {
    const missing = await this.#unless(() => this.#find(step) !== undefined, 'no matching message was sent');
    const found = this.#find(step);
    if (found === undefined) return missing;
    const isFound = firstOnly(found);
    if (step.isLast) this.#steering.gate.release(isFound);
    else this.#steering.gate.repeat(isFound);
    this.#due.set(step.to, (this.#due.get(step.to) ?? 0) + 1);
    return [];
  }

  /** Waits until the receiver has the message, so that the next step comes after it. */
  async #arrival({ to }: Deliver): Promise<readonly string[]> {
    const due = this.#due.get(to) ?? 0;
    const { cluster, signal } = this.#stage;
    if ((await this.#receivedBy(to)) !== null) {
      return this.#unless(async () => ((await this.#receivedBy(to)) ?? 0) >= due, 'it did not arrive');
    }
    await cluster.clock.sleep(onTheWayMs, signal);
    return [];
  }

  /** Messages with a clock reading are otherwise identical, so the newest one is chosen. */
  #find({ from, to, message }: Extract<PlayStep, { kind: 'deliver' | 'withhold' }>): HeldMessage | undefined {
    const content = canonical(message);
    const isMeant = (held: HeldMessage): boolean =>
      held.from === from && held.to === to && canonical(held.message) === content;
    return 'sentAtMs' in message ? this.#steering.gate.held.findLast(isMeant) : this.#steering.gate.held.find(isMeant);
  }

  /** The number of messages that the node has received; null if the node does not report it. */
  async #receivedBy(node: string): Promise<number | null> {
    return (await this.#stage.cluster.status(node, statusTimeoutMs))?.receivedMessages ?? null;
  }

  /** Waits at least as long between two steps as the simulation did, so that leases expire at the same steps. */
  async #pace(atMs: number): Promise<void> {
    const { cluster, signal } = this.#stage;
    if (!this.#script.isPaced) return;
    const { clock } = cluster;
    const before = this.#before ?? { atMs, doneNs: clock.nowNs() };
    const earlyMs = atMs - before.atMs - (clock.nowNs() - before.doneNs) / 1e6;
    if (earlyMs > 0) await clock.sleep(earlyMs, signal);
    this.#before = { atMs, doneNs: clock.nowNs() };
  }

  async #unless(condition: () => boolean | Promise<boolean>, complaint: string): Promise<readonly string[]> {
    const { cluster, signal } = this.#stage;
    const untilNs = cluster.clock.nowNs() + this.#patienceMs * 1e6;
    while (!(await condition())) {
      if (cluster.clock.nowNs() >= untilNs) return [complaint];
      await cluster.clock.sleep(lookEveryMs, signal);
    }
    return [];
  }
}

type Deliver = Extract<PlayStep, { kind: 'deliver' }>;

/** Whether both messages reach the same node at the same time. The node may then handle them in one batch, during a write. */
function isWith({ to, atMs }: Deliver, next: PlayStep | undefined): boolean {
  return next?.kind === 'deliver' && next.to === to && next.atMs === atMs;
}

/** Matches only the first held occurrence of this message object. */
function firstOnly(meant: HeldMessage): (held: HeldMessage) => boolean {
  let isFirst = true;
  return (held) => {
    const isMeant = isFirst && held === meant;
    if (isMeant) isFirst = false;
    return isMeant;
  };
}

/** Matches the unique id of a quorum change in the text of its command. */
const changeId = /(?<=\\"change\\":\\")[^\\]*/g;

/** A text that is equal for messages with equal fields, regardless of field order and send time. */
function canonical(message: Readonly<Record<string, unknown>>): string {
  const { sentAtMs: _, ...said } = message;
  const text = JSON.stringify(Object.entries(said).sort(([a], [b]) => (a < b ? -1 : 1)));
  return text.replace(changeId, '');
}
