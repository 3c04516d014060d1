import { type StartStage, spanText } from '#foundation';
import { nemesisEvent, partsOfWindow } from '#harness/judge';
import { type RunPlan, traitsOf } from '#harness/plan';
import { leaderIn, type RunEvent, type RunPhase } from '#harness/stored';
import type { WindowFault } from '#interfaces';
import { describeFault, faultName } from '#nemesis';

const phaseWords: Readonly<Record<RunPhase, string>> = {
  start: 'starting the nodes',
  workload: 'testing',
  heal: 'waiting for the nodes to recover',
  'final reads': 'reading the final state',
  collect: 'stopping the nodes',
  judge: 'checking what the clients saw',
};

const stageWords: Readonly<Record<StartStage, string>> = {
  image: 'preparing the image and the containers',
  process: 'starting the processes',
  port: 'waiting for the port of',
  readiness: 'waiting for the readiness of',
  'first operation': 'trying the first operations',
};

/** A longer description of faults would not fit a terminal of 80 columns. */
const faultLengthMax = 21;

/** Summarizes the events of a run in a progress line. */
export class RunProgress {
  #phase: RunPhase = 'start';
  #start = phaseWords.start;
  #ok = 0;
  #fail = 0;
  #info = 0;
  /** The faults in force, by window. */
  readonly #faults = new Map<number, WindowFault>();
  /** The faults that have begun since the last line. */
  #untold: WindowFault[] = [];
  #latest: WindowFault | null = null;
  #firstNs: number | null = null;
  #lastNs = 0;
  #directory: string | null = null;
  /** Null until a node has led: some systems do not report leaders. */
  #leader: string | null = null;

  get phase(): RunPhase {
    return this.#phase;
  }

  /** The time of the history so far. */
  get timeMs(): number {
    return this.#lastNs / 1e6;
  }

  /** The faults in force, or else the last one. Empty: there has been none. */
  get faultParts(): readonly string[] {
    if (this.#faults.size > 0) return faultsPart('fault', [...this.#faults.values()]);
    return faultsPart('last fault', this.#latest === null ? [] : [this.#latest]);
  }

  /** The phase in words, with the time of the workload. */
  stage({ environment, timeLimitMs }: Pick<RunPlan, 'environment' | 'timeLimitMs'>): string {
    const words = phaseWords[this.#phase];
    const doneMs = (this.#lastNs - (this.#firstNs ?? this.#lastNs)) / 1e6;
    if (traitsOf(environment).isVirtual && this.#phase === 'workload')
      return `${words}, ${spanText(doneMs)}${doneMs < timeLimitMs ? ` of about ${spanText(timeLimitMs)}` : ''} of virtual time`;
    if (this.#phase === 'workload') return `${words}, about ${spanText(timeLimitMs - doneMs)} left`;
    if (this.#phase === 'start') return this.#start;
    const isTimed = traitsOf(environment).isVirtual && this.#lastNs > 0;
    return isTimed ? `${words}, after ${spanText(this.timeMs)} of virtual time` : words;
  }

  take(event: RunEvent): void {
    switch (event.kind) {
      case 'opened':
        this.#directory = event.directory;
        return;
      case 'phase':
        this.#phase = event.phase;
        return;
      case 'stage':
        this.#start = stageText(event);
        return;
      case 'op':
        this.#takeOp(event.op);
        return;
      case 'status':
        this.#leader = leaderIn(event.reports)?.node ?? (this.#leader === null ? null : 'nobody');
    }
  }

  /** The line that a log gets when the phase begins. */
  phaseLine({ environment, timeLimitMs }: Pick<RunPlan, 'environment' | 'timeLimitMs'>): string {
    const virtual = traitsOf(environment).isVirtual ? ' of virtual time' : '';
    if (this.#phase === 'workload') return `running the workload for about ${spanText(timeLimitMs)}${virtual}`;
    return this.#phase === 'heal' ? `${phaseWords.heal} (${this.#operations()})` : phaseWords[this.#phase];
  }

  /** The parts of a line during the start. */
  startParts(): readonly string[] {
    return this.#directory === null ? [] : [`logs in ${this.#directory}/nodes`];
  }

  /** The parts of the next line, the most telling first. A fault that began and ended between two lines is named too. */
  nextParts(): readonly string[] {
    const active = [...this.#faults.values()];
    const ended = this.#untold.filter((fault) => !active.includes(fault));
    if (active.length + ended.length === 0 && this.#latest !== null) ended.push(this.#latest);
    this.#untold = [];
    const leader = this.#leader === null ? [] : [`leader: ${this.#leader}`];
    return [...faultsPart('fault', active), ...faultsPart('last fault', ended), this.#operations(), ...leader];
  }

  #operations(): string {
    return `operations: ${this.#ok} ok, ${this.#fail} failed, ${this.#info} unknown`;
  }

  #takeOp(op: Extract<RunEvent, { kind: 'op' }>['op']): void {
    this.#firstNs ??= op.timeNs;
    this.#lastNs = op.timeNs;
    if (op.type === 'ok') this.#ok += 1;
    if (op.type === 'fail') this.#fail += 1;
    const event = nemesisEvent(op);
    if (event === null && op.type === 'info') this.#info += 1;
    if (event?.phase === 'inject') {
      this.#faults.set(event.window, event.fault);
      this.#untold.push(event.fault);
      this.#latest = event.fault;
    }
    if (event?.phase === 'healing' || event?.phase === 'heal') this.#faults.delete(event.window);
    if (event?.phase === 'heal-all') this.#faults.clear();
  }
}

/** The stage of a start, with the node that is furthest behind. */
export function stageText({ stage, detail }: Extract<RunEvent, { kind: 'stage' }>): string {
  return `${stageWords[stage]} ${detail}`.trim();
}

function faultsPart(label: string, faults: readonly WindowFault[]): readonly string[] {
  if (faults.length === 0) return [];
  const text = faults.map((fault) => describeFault(fault).text).join('; ');
  const names = new Set(faults.flatMap((fault) => partsOfWindow({ fault })).map(faultName));
  return [`${label}${faults.length > 1 ? 's' : ''}: ${text.length <= faultLengthMax ? text : [...names].join(', ')}`];
}
