import type { RunOutcome } from '#foundation';

/**
 * One try of a finding or of its control, with the outcome of its last run. `seconds`: from the start of its first run to the verdict.
 * `directory`: null if the run failed. `repeated`: why the previous attempt of this run ended as unknown. `runs`: the number of seeds.
 */
export type Try = Readonly<{
  verdict: RunOutcome;
  sentence: string;
  seconds: number;
  directory: string | null;
  repeated?: string;
  runs?: number;
  /** Whether the run is invalid without the symptom of the finding (default: false). */
  isOtherFailure?: boolean;
  /** Only in the simulator: the command that repeats the run exactly. */
  reproduce?: string;
}>;

/** The tries of one finding, in order. */
export type FindingReport = Readonly<{ version: 1; name: string; shown: readonly Try[]; controls: readonly Try[] }>;

export type Reproduction = Readonly<{
  /** Tries of the finding, each followed by one of its control. */
  count: number;
  /** A try starts no further run that would end later than this. */
  secondsMax: number;
  signal: AbortSignal;
  say: (attempt: string, isControl: boolean) => void;
  /** One run, with a new seed. */
  tryOnce: (isControl: boolean) => Promise<Try>;
}>;

/**
 * Alternates between tries of a finding and of its control. A try repeats the run until it shows the symptom or the time ends. The control then
 * has to stay valid for as many runs.
 */
export async function reproduceFinding(name: string, reproduction: Reproduction): Promise<FindingReport> {
  const { count, secondsMax, signal } = reproduction;
  const shown: Try[] = [];
  const controls: Try[] = [];
  for (let number = 1; number <= count && !signal.aborted; number++) {
    const tried = await series(
      { ...reproduction, title: `try ${number} of ${count}`, isControl: false },
      (last) =>
        !isDetection(last) && last.verdict !== 'failed' && last.seconds + last.seconds / last.runs <= secondsMax,
    );
    shown.push(tried);
    if (signal.aborted) break;
    const control = await series(
      { ...reproduction, title: `comparison ${number} of ${count}`, isControl: true },
      ({ verdict, runs }) => verdict === 'valid' && runs < tried.runs,
    );
    controls.push(control);
  }
  return { version: 1, name, shown, controls };
}

/** Whether a try has shown the problem of its finding. */
export function isDetection({ verdict, isOtherFailure = false }: Try): boolean {
  return verdict === 'invalid' && !isOtherFailure;
}

type Series = Reproduction & Readonly<{ title: string; isControl: boolean }>;
type CountedTry = Try & Readonly<{ runs: number }>;

async function series(parts: Series, goesOn: (soFar: CountedTry) => boolean): Promise<CountedTry> {
  let seconds = 0;
  for (let runs = 1; ; runs++) {
    const last = await conclusiveRun({ ...parts, title: runs === 1 ? parts.title : `${parts.title}, run ${runs}` });
    seconds = Math.round((seconds + last.seconds) * 10) / 10;
    const soFar = { ...last, seconds, runs };
    if (parts.signal.aborted || !goesOn(soFar)) return soFar;
  }
}

/** A run that ends as `unknown` has proved nothing, and is repeated once. */
async function conclusiveRun({ title, isControl, signal, say, tryOnce }: Series): Promise<Try> {
  say(title, isControl);
  const first = await tryOnce(isControl);
  if (first.verdict !== 'unknown' || signal.aborted) return first;
  say(`${title} again, because it ended as unknown`, isControl);
  const second = await tryOnce(isControl);
  return { ...second, seconds: first.seconds + second.seconds, repeated: first.sentence };
}
