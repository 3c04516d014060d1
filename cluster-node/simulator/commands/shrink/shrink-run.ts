import { join } from 'node:path';
import { OperatingError, SystemClock, shownPath, timeStamp } from '#foundation';
import { newDirectory, storeJson, storeText } from '#harness/stored';
import { type SimScenario, scenarioText } from '../../scenario/index.ts';
import { seenByClients } from '../../shrink/seen-by-clients.ts';
import { type Shrunk, shrink } from '../../shrink/shrink.ts';
import { type ShrinkProgress } from '../../shrink/trials.ts';
import { type RunSource } from '../hunt/find-run.ts';
import { keptFiles } from '../hunt/hunt-store.ts';
import { shrinkNearRun } from '../replay/near-run/shrink-near-run.ts';
import { shrinkForNodes } from '../replay/play/shrink-for-nodes.ts';

export type ShrinkRun = Readonly<{
  /** Whether the small scenario keeps the violation that clients see, instead of the first rule that was broken. */
  keepsHarm: boolean;
  /** Whether the small scenario must be playable on real nodes. */
  isForNodes: boolean;
  timeLimitMs: number;
  /** The file for the small scenario (default: a new one in `store`). */
  out?: string | undefined;
  store: string;
  stop: AbortSignal;
  say: (line: string) => void;
  observe: (progress: ShrinkProgress) => void;
}>;

/** A failing scenario before and after shrinking, and the file of the small one. */
export type ShrunkRun = Readonly<{ before: SimScenario; shrunk: Shrunk; file: string; tookMs: number }>;

/** Time limit for finding a violation that clients can see. After it, the oracle violation is used. */
const harmSearchMs = 5000;

/**
 * Reduces a failing run. For a stored run, it first finds a similar scenario that fails. null: the run does not fail, or no similar
 * scenario does. @throws UsageError, OperatingError
 */
export async function shrinkRun(asked: RunSource, request: ShrinkRun): Promise<ShrunkRun | null> {
  const { keepsHarm, isForNodes, timeLimitMs, stop, say, observe } = request;
  const clock = new SystemClock();
  /** Real nodes have no oracles, so a scenario played on them already has a violation that clients can see. */
  const aimedAt = (scenario: SimScenario): SimScenario => {
    if (!keepsHarm || isForNodes) return scenario;
    const endMs = clock.nowNs() / 1e6 + Math.min(harmSearchMs, timeLimitMs / 4);
    return seenByClients(scenario, () => stop.aborted || clock.nowNs() / 1e6 > endMs) ?? scenario;
  };
  const shrinkOne = (scenario: SimScenario): Promise<Shrunk | null> =>
    (isForNodes ? shrinkForNodes : shrink)({
      scenario: aimedAt(scenario),
      clock,
      timeLimitMs: timeLimitMs - clock.nowNs() / 1e6,
      stop,
      observe,
    });
  const found =
    asked.kind === 'scenario'
      ? { before: asked.scenario, shrunk: await shrinkOne(asked.scenario) }
      : await shrinkNearRun({ directory: asked.directory, clock, timeLimitMs, stop, observe: say }, shrinkOne);
  if (found === null || found.shrunk === null) return null;
  const { before, shrunk } = found;
  return { before, shrunk, file: write(shrunk, request), tookMs: Math.round(clock.nowNs() / 1e6) };
}

/**
 * Writes to `--out` or into the store, where `replay` finds it by its directory. @throws OperatingError
 * STORE_NOT_WRITABLE
 */
function write({ scenario, outcome }: Shrunk, { out, store }: ShrinkRun): string {
  const text = scenarioText(scenario);
  try {
    if (out !== undefined) {
      storeText(out, text);
      return out;
    }
    const directory = newDirectory(join(store, 'shrunk'), timeStamp(new Date()));
    const file = join(directory, keptFiles.scenario);
    storeText(file, text);
    storeJson(join(directory, keptFiles.outcome), outcome);
    return shownPath(file);
  } catch (error) {
    const where = out ?? store;
    throw new OperatingError('STORE_NOT_WRITABLE', `cannot write to ${where}; choose a different path with --out.`, {
      cause: error,
    });
  }
}
