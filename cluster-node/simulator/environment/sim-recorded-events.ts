import { join } from 'node:path';
import { makeFolder, saveMemory } from '#foundation';
import { storeText } from '#harness/stored';
import { type SimEvent, type SimMoment } from '../cluster/sim-event.ts';
import { eventsBytes, eventsFile } from '../commands/diagram/events-file.ts';
import { isQuietMessage, type RecordedEvent, RunRecorder } from '../diagram/index.ts';

/** The number of events to keep, about one minute's worth. A longer run drops its oldest events. */
const eventsMax = 400_000;
/** This many are dropped at once. */
const batchEvents = 20_000;

/** Records the messages of a run, so that the report can draw how a violation happened. */
export class SimRecordedEvents {
  #isWhole = true;
  /** The full batches, the oldest first. */
  readonly #batches: (readonly RecordedEvent[])[] = [];
  #recorder = new RunRecorder();

  observe(event: SimEvent, moment: SimMoment): void {
    if (isForNoDiagram(event)) return;
    this.#recorder.observe(event, moment);
    if (this.#recorder.events.length < batchEvents) return;
    this.#batches.push(this.#recorder.events);
    this.#recorder = new RunRecorder();
    if (this.#batches.length * batchEvents <= eventsMax) return;
    this.#batches.shift();
    if (this.#isWhole) saveMemory('large');
    this.#isWhole = false;
  }

  /** Writes the file into the directory of all nodes. */
  write(directory: string): void {
    makeFolder(directory);
    const events = [...this.#batches, this.#recorder.events].flat();
    storeText(join(directory, eventsFile), eventsBytes({ events, isWhole: this.#isWhole }));
  }
}

/** Heartbeats and executed commands are numerous, and say nothing about the votes in an instance. */
function isForNoDiagram(event: SimEvent): boolean {
  if (event.kind === 'delivered' || event.kind === 'missed') return isQuietMessage(event.message);
  return event.kind === 'trace' && event.trace.kind === 'applied';
}
