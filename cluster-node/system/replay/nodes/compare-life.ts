import { type PastLife, type ReplayedBatch, replayLife } from '#cluster-node';

/** The first step of an incarnation may have thousands of effects. */
const effectsShownMax = 20;

/** A past incarnation of a node, and its part of the node's files. */
export type ComparedLife = Readonly<{
  past: PastLife;
  /** The bytes that it appended to the journal. */
  journal: Buffer;
  /** The events that it wrote to its trace file, each as JSON. */
  trace: readonly string[];
}>;

/** The first difference between a replay and the recorded incarnation. */
export type LifeDifference = Readonly<{
  /** The number of the step (a batch of events) in this incarnation, from 1; 0 means startup. */
  step: number;
  what: 'effects' | 'journal' | 'trace' | 'failure';
  recorded: string;
  replayed: string;
  /** The input of the node in that step, as JSON. */
  events: readonly string[];
}>;

/** The result of replaying one incarnation. */
export type LifeReplay = Readonly<{
  incarnation: number;
  /** The number of event batches. */
  steps: number;
  events: number;
  effects: number;
  /** The number of journal bytes that were compared. */
  journalBytes: number;
  traceEvents: number;
  /** `whole`: the node ended normally. `cut`: it was killed, and its last inputs are lost. `full`: the record of inputs was full. */
  end: 'whole' | 'cut' | 'full';
  /** The time from the first to the last step, on the node's clock. */
  lastedMs: number;
  /** Output that cannot be compared, because its inputs were lost when the node died. */
  beyond: Readonly<{ journalBytes: number; traceEvents: number }>;
  difference: LifeDifference | null;
}>;

/** Replays one incarnation, and stops at the first difference from the record. */
export function compareLife(life: ComparedLife): LifeReplay {
  return new Comparison(life).run();
}

class Comparison {
  readonly #life: ComparedLife;
  #steps = 0;
  #events = 0;
  #effects = 0;
  #journalBytes = 0;
  #traceEvents = 0;

  constructor(life: ComparedLife) {
    this.#life = life;
  }

  run(): LifeReplay {
    let difference: LifeDifference | null = null;
    for (const replayed of replayLife(this.#life.past)) {
      if (replayed.batch !== null) this.#steps += 1;
      this.#events += replayed.events.length;
      this.#effects += replayed.effects.length;
      difference = this.#differenceIn(replayed);
      if (difference !== null) break;
    }
    const { past, journal, trace } = this.#life;
    const { incarnation, end, batches } = past.inputs;
    const beyond = {
      journalBytes: Math.max(0, journal.length - this.#journalBytes),
      traceEvents: Math.max(0, trace.length - this.#traceEvents),
    };
    if (difference === null && end === 'whole' && beyond.journalBytes + beyond.traceEvents > 0) {
      difference = {
        step: this.#steps,
        what: beyond.journalBytes > 0 ? 'journal' : 'trace',
        recorded: `${beyond.journalBytes} more bytes of journal, ${beyond.traceEvents} more events of the trace`,
        replayed: 'nothing more',
        events: [],
      };
    }
    return {
      incarnation,
      steps: this.#steps,
      events: this.#events,
      effects: this.#effects,
      journalBytes: Math.min(this.#journalBytes, journal.length),
      traceEvents: Math.min(this.#traceEvents, trace.length),
      end,
      lastedMs: (batches[this.#steps - 1]?.nowMs ?? 0) - (batches[0]?.nowMs ?? 0),
      beyond,
      difference,
    };
  }

  #differenceIn(replayed: ReplayedBatch): LifeDifference | null {
    const found = this.#lookAt(replayed);
    if (found === null) return null;
    return { step: this.#steps, ...found, events: replayed.events.map((event) => JSON.stringify(event)) };
  }

  #lookAt(replayed: ReplayedBatch): Pick<LifeDifference, 'what' | 'recorded' | 'replayed'> | null {
    // the checksum of effects is compared last, because it does not show what differs
    return this.#lookAtJournal(replayed) ?? this.#lookAtTrace(replayed) ?? lookAtEffects(replayed);
  }

  #lookAtJournal({ journal }: ReplayedBatch): Pick<LifeDifference, 'what' | 'recorded' | 'replayed'> | null {
    if (journal === null) return null;
    const from = this.#journalBytes;
    this.#journalBytes += journal.length;
    const recorded = this.#life.journal.subarray(from, from + journal.length);
    // a killed node may not have written the last bytes
    const isSame = recorded.equals(journal.subarray(0, recorded.length));
    const isCut = recorded.length < journal.length && this.#life.past.inputs.end === 'whole';
    return isSame && !isCut ? null : { what: 'journal', recorded: shown(recorded), replayed: shown(journal) };
  }

  #lookAtTrace({ trace }: ReplayedBatch): Pick<LifeDifference, 'what' | 'recorded' | 'replayed'> | null {
    const isWhole = this.#life.past.inputs.end === 'whole';
    for (const event of trace) {
      const recorded = this.#life.trace[this.#traceEvents];
      const replayed = JSON.stringify(event);
      this.#traceEvents += 1;
      if (recorded === undefined ? isWhole : recorded !== replayed)
        return { what: 'trace', recorded: recorded ?? 'nothing more', replayed };
    }
    return null;
  }
}

function lookAtEffects({
  batch,
  checksum,
  effects,
  failure,
  lacksOwnMessage,
}: ReplayedBatch): Pick<LifeDifference, 'what' | 'recorded' | 'replayed'> | null {
  if (batch === null) return null;
  if (failure !== batch.failure)
    return { what: 'failure', recorded: batch.failure ?? 'none', replayed: failure ?? 'none' };
  if (checksum === batch.checksum && !lacksOwnMessage) return null;
  return {
    what: 'effects',
    recorded: lacksOwnMessage ? 'a message to itself that it does not send' : `checksum ${batch.checksum}`,
    replayed: `checksum ${checksum}: ${effects
      .slice(0, effectsShownMax)
      .map((effect) => JSON.stringify(effect))
      .join(' ')}${effects.length > effectsShownMax ? ` and ${effects.length - effectsShownMax} more` : ''}`,
  };
}

/** The JSON text in the journal bytes, truncated to a few records. */
function shown(bytes: Buffer): string {
  const text = bytes.toString('latin1').replace(/[^ -~]+/g, '·');
  return text.length <= 400 ? text : `${text.slice(0, 400)}…`;
}
