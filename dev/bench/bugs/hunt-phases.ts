/** A line that a hunt has printed, and its CPU time until then. */
export type TimedLine = Readonly<{ text: string; cpuMs: number }>;

type Phase = 'start' | 'other runs' | 'failing run' | 'confirmation' | 'explanation' | 'unfinished run';

export type HuntPhases = Readonly<{
  /** Only the phases that the hunt had, in their order. */
  phaseMs: Readonly<Partial<Record<Phase, number>>>;
  /** The CPU time until the last finished run had ended; null: no run has ended. */
  finishedMs: number | null;
}>;

/** Splits the CPU time of a hunt at the lines of its log. The patterns have to fit earlier checkouts too. */
export function huntPhases(lines: readonly TimedLine[], cpuMs: number): HuntPhases {
  const first = (pattern: RegExp): TimedLine | undefined => lines.find(({ text }) => pattern.test(text));
  const failed = first(/^\s*run \d+( has failed|: invalid)/);
  const finished = lines.findLast(({ text }) => /^\s*run \d+: /.test(text));
  const firstRun = first(/^run \d+, after /);
  const marks: readonly (readonly [Phase, TimedLine | undefined])[] = [
    ['start', { text: '', cpuMs: 0 }],
    ['other runs', firstRun],
    failed === undefined
      ? ['unfinished run', finished ?? firstRun]
      : ['failing run', first(new RegExp(`^run ${/\d+/.exec(failed.text)?.[0]}, after `))],
    ['confirmation', failed],
    ['explanation', first(/^(?:found: |experiments look for the trigger of run )/)],
  ];
  const begun = marks.flatMap(([phase, line]) => (line === undefined ? [] : { phase, atMs: line.cpuMs }));
  const spans = begun.map(({ phase, atMs }, index) => [phase, (begun[index + 1]?.atMs ?? cpuMs) - atMs] as const);
  return { phaseMs: Object.fromEntries(spans), finishedMs: finished?.cpuMs ?? null };
}
