import type { RunOutcome } from '#harness/judge';

/**
 * One run of a finding or of its control. `seconds`: from its start to the verdict. `directory`: null if it failed.
 * `repeated`: why the previous attempt of this run ended as unknown.
 */
export type Try = Readonly<{
  verdict: RunOutcome;
  sentence: string;
  seconds: number;
  directory: string | null;
  repeated?: string;
}>;

/** The tries of one finding, in order. */
export type FindingReport = Readonly<{ version: 1; name: string; shown: readonly Try[]; controls: readonly Try[] }>;

export type Reproduction = Readonly<{
  /** Runs of the finding, each followed by one of its control. */
  count: number;
  signal: AbortSignal;
  say: (attempt: string, isControl: boolean) => void;
  tryOnce: (isControl: boolean) => Promise<Try>;
}>;

/** Alternates between runs of a finding and of its control. A run that ends as `unknown` has proved nothing, and is repeated once. */
export async function reproduceFinding(
  name: string,
  { count, signal, say, tryOnce }: Reproduction,
): Promise<FindingReport> {
  const attempt = async (isControl: boolean, number: number): Promise<Try> => {
    const text = `${isControl ? 'control' : 'try'} ${number} of ${count}`;
    say(text, isControl);
    const first = await tryOnce(isControl);
    if (first.verdict !== 'unknown' || signal.aborted) return first;
    say(`${text} again, because it ended as unknown`, isControl);
    return { ...(await tryOnce(isControl)), repeated: first.sentence };
  };
  const shown: Try[] = [];
  const controls: Try[] = [];
  for (let number = 1; number <= count && !signal.aborted; number++) {
    shown.push(await attempt(false, number));
    if (signal.aborted) break;
    controls.push(await attempt(true, number));
  }
  return { version: 1, name, shown, controls };
}
