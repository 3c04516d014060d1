import type { SimEvent, SimMoment, SimObserver } from '../cluster/sim-event.ts';
import { isRecorded, type RecordedEvent } from './recorded-event.ts';

type RecorderOptions = Readonly<{
  /** Events after this one are not recorded; absent: all are. */
  until?: number | undefined;
  /** Called once, at the first event after `until`. */
  onPast?: () => void;
  /**
   * Selects the recorded events that are still needed. Called periodically, so that a long run takes little memory. Absent:
   * all are kept.
   */
  relevant?: (events: readonly RecordedEvent[]) => readonly RecordedEvent[];
}>;

/** The minimum number of events that are recorded between two calls of `relevant`. */
const unsortedMax = 20_000;

/** Records, in order, the events of a simulated cluster that a diagram can show. */
export class RunRecorder implements SimObserver {
  /** All violations that oracles reported, including those that are no longer relevant. */
  readonly violations: Extract<RecordedEvent, { kind: 'violation' }>[] = [];
  #events: RecordedEvent[] = [];
  #sortAt = unsortedMax;
  #isOver = false;
  #moment: SimMoment = { nowMs: 0, events: 0 };
  readonly #options: RecorderOptions;

  constructor(options: RecorderOptions = {}) {
    this.#options = options;
  }

  get events(): readonly RecordedEvent[] {
    return this.#events;
  }

  observe(event: SimEvent, moment: SimMoment): void {
    this.#moment = moment;
    if (isRecorded(event)) this.#add({ ...event, atMs: moment.nowMs, eventNumber: moment.events });
  }

  /** Records that a fault begins or ends now at these nodes. */
  fault(nodes: readonly number[], told: Pick<Extract<RecordedEvent, { kind: 'fault' }>, 'words' | 'ends'>): void {
    this.observe({ kind: 'fault', nodes, ...told }, this.#moment);
  }

  #add(event: RecordedEvent): void {
    if (this.#isOver) return;
    const { until, onPast, relevant } = this.#options;
    if (until !== undefined && event.eventNumber > until) {
      this.#isOver = true;
      onPast?.();
      return;
    }
    this.#events.push(event);
    if (event.kind === 'violation') this.violations.push(event);
    if (relevant !== undefined && this.#events.length >= this.#sortAt) {
      this.#events = [...relevant(this.#events)];
      this.#sortAt = 2 * this.#events.length + unsortedMax;
    }
  }
}
