import type { ReasonId } from '#foundation';

/**
 * The evidence of one run, or the sum of many. It is plain data, so workers send it and nights store it. No excuse adds to what it
 * shows.
 */

/** A subject that runs have to show. subjects.ts makes their names, such as `fault:kill@db` and `check:eventually`. */
export type WantedProof = Readonly<{
  subject: string;
  /** Whether the verdict is `unknown` without it. Otherwise we have chosen it ourselves, and the answer only says that it was not tested. */
  isRequired: boolean;
  /** Why no run has shown it, as a part of a sentence. It is only printed if none has. */
  why: string;
  /** The id of `why` (default: `notTested`). */
  reasonId?: ReasonId | undefined;
  /** The number of runs that have to show it (default: 1). */
  runs?: number;
  /** Whether a run with it has failed, or has left it out to avoid a failure. Then a known bug may be the reason (default: false). */
  isHindered?: boolean;
}>;

/** How often a promise was at stake, such as 31 times a `key`. `longestMs`: for a promised time, the longest that was measured. */
export type Stake = Readonly<{ count: number; unit: string; longestMs?: number }>;

export type Evidence = Readonly<{
  /** `passed`: the run was checked to its end, and its clients' data was right. `failed`: a violation has spoiled it. */
  runs: Readonly<Record<'passed' | 'failed' | 'inconclusive', number>>;
  /** The number of runs that have shown each subject. */
  shown: Readonly<Record<string, number>>;
  /** How often those subjects that are promises were at stake in these runs (default: there are none). */
  stakes?: Readonly<Record<string, Stake>>;
  /** The proofs that the runs have found missing themselves, such as a check that saw nothing. */
  wanted: readonly WantedProof[];
  /** The first sentence with which the system or its check has complained, unless a violation of that run explains it; null: none has. */
  complaint: string | null;
  /** Why the first inconclusive run was so; null: there is none. */
  doubt: string | null;
  /** The ids of these two sentences (defaults: `complaint` and `manyUnknownRuns`). */
  complaintId?: ReasonId | undefined;
  doubtId?: ReasonId | undefined;
  /** The number of inconclusive runs whose trouble the baseline has too (default: 0). */
  oldInconclusive?: number;
  /** The number of inconclusive runs that trouble of the machine has spoiled (default: 0). */
  spoiled?: number;
}>;

export const noEvidence: Evidence = {
  runs: { passed: 0, failed: 0, inconclusive: 0 },
  shown: {},
  wanted: [],
  complaint: null,
  doubt: null,
};

/** The sum of the evidence of several runs. Pure. */
export function together(all: readonly Evidence[]): Evidence {
  const total = (outcome: keyof Evidence['runs']): number => all.reduce((sum, { runs }) => sum + runs[outcome], 0);
  const shown = new Map<string, number>();
  for (const [subject, runs] of all.flatMap((one) => Object.entries(one.shown)))
    shown.set(subject, (shown.get(subject) ?? 0) + runs);
  const { complaint, complaintId } = all.find((one) => one.complaint !== null) ?? noEvidence;
  const { doubt, doubtId } = all.find((one) => one.doubt !== null) ?? noEvidence;
  const oldInconclusive = all.reduce((sum, one) => sum + (one.oldInconclusive ?? 0), 0);
  const spoiled = all.reduce((sum, one) => sum + (one.spoiled ?? 0), 0);
  const stakes = Map.groupBy(
    all.flatMap((one) => Object.entries(one.stakes ?? {})),
    ([subject]) => subject,
  );
  return {
    ...(stakes.size > 0 && {
      stakes: Object.fromEntries([...stakes].map(([subject, own]) => [subject, stakeSum(own.map(([, one]) => one))])),
    }),
    ...(oldInconclusive > 0 && { oldInconclusive }),
    ...(spoiled > 0 && { spoiled }),
    runs: { passed: total('passed'), failed: total('failed'), inconclusive: total('inconclusive') },
    shown: Object.fromEntries(shown),
    wanted: mergedProofs(all.flatMap(({ wanted }) => wanted)),
    complaint,
    complaintId,
    doubt,
    doubtId,
  };
}

/** Workloads may count in different units. Only those of the first are added. */
function stakeSum(stakes: readonly Stake[]): Stake {
  const unit = stakes[0]?.unit ?? '';
  const all = stakes.filter((one) => one.unit === unit);
  const times = all.flatMap(({ longestMs }) => longestMs ?? []);
  return {
    count: all.reduce((sum, { count }) => sum + count, 0),
    unit,
    ...(times.length > 0 && { longestMs: Math.max(...times) }),
  };
}

/** The subjects that a run has not shown, because it failed or left them out. */
export function hinderedIn({ wanted }: Evidence): readonly string[] {
  return wanted.flatMap(({ subject, isHindered }) => (isHindered === true ? subject : []));
}

/** One proof for each subject, which asks for as much as any of them. It keeps its first place, and gets the last reason. Pure. */
export function mergedProofs(all: readonly WantedProof[]): readonly WantedProof[] {
  return [...Map.groupBy(all, ({ subject }) => subject)].map(([subject, same]) => {
    const runs = Math.max(...same.map((one) => one.runs ?? 1));
    return {
      subject,
      isRequired: same.some(({ isRequired }) => isRequired),
      why: same.at(-1)?.why ?? '',
      reasonId: same.at(-1)?.reasonId,
      ...(runs !== 1 && { runs }),
      ...(same.some(({ isHindered }) => isHindered === true) && { isHindered: true }),
    };
  });
}
