import { electionTimeoutMinMs } from './protocol/pace.ts';
import { paxosRules, type Rules } from './protocol/rules.ts';

const samplesMax = 512;
const samplesPerReview = 64;
const electionTimeoutMaxMs = 5_000;

/**
 * The duration of the latest 512 syncs, and the election timeout derived from it: at least 300 ms, and at least twenty
 * times the 99th percentile, because a leader that waits for its disk is not down. The slowest few never count: otherwise a
 * node that was paused once would consider a silent leader alive for seconds.
 */
export class SyncTimes {
  readonly #rules: Pick<Rules, 'timeoutSync'>;
  readonly #samplesMs = new Float64Array(samplesMax);
  #count = 0;
  #p99Ms = 0;
  #electionTimeoutMs = electionTimeoutMinMs;

  constructor(rules: Pick<Rules, 'timeoutSync'> = paxosRules) {
    this.#rules = rules;
  }

  get p99Ms(): number {
    return this.#p99Ms;
  }

  get electionTimeoutMs(): number {
    return this.#electionTimeoutMs;
  }

  /** Records the duration of a sync. Returns true when the election timeout has changed by at least a tenth. */
  record(takesMs: number): boolean {
    this.#samplesMs[this.#count % samplesMax] = takesMs;
    this.#count += 1;
    if (this.#count % samplesPerReview !== 0) return false;
    const samples = Math.min(this.#count, samplesMax);
    const place99 = samples - Math.floor(samples * 0.99);
    const place = this.#rules.timeoutSync(samples);
    const slowest = slowestOf(this.#samplesMs.subarray(0, samples), Math.max(place99, place));
    this.#p99Ms = slowest[place99 - 1] ?? 0;
    const wanted = Math.min(electionTimeoutMaxMs, Math.max(electionTimeoutMinMs, 20 * (slowest[place - 1] ?? 0)));
    if (Math.abs(wanted - this.#electionTimeoutMs) < this.#electionTimeoutMs / 10) return false;
    this.#electionTimeoutMs = wanted;
    return true;
  }
}

/** The `count` highest samples in descending order. It does not sort the others. */
function slowestOf(samples: Float64Array, count: number): Float64Array {
  const highest = new Float64Array(count).fill(Number.NEGATIVE_INFINITY);
  for (let at = 0; at < samples.length; at += 1) {
    const sample = samples[at] ?? 0;
    if (sample <= (highest[count - 1] ?? 0)) continue;
    let place = count - 1;
    for (; place > 0 && (highest[place - 1] ?? 0) < sample; place -= 1) highest[place] = highest[place - 1] ?? 0;
    highest[place] = sample;
  }
  return highest;
}
