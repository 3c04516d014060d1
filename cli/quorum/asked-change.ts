import type { QuorumModel, QuorumSystem } from '#quorums';
import type { ChangeAnswer } from '#quorums/report';
import type { Change } from '#rollout';
import { type AskedModel, quorumsOfSystem, refuseUnsettable, withImpliedSystem } from './asked-model.ts';

/** The two ends of a change, and the new one as the user named it. */
type Ends = Readonly<{ today: QuorumSystem; candidate: QuorumSystem; file: string | undefined }>;

/**
 * The change of `quorum check --today`, as `quorum certify` examines it. `answer` is null for nodes that agree on new quorums through their
 * log, because they never have two settings at once. The imports take long, so only `--today` loads them.
 * @throws UsageError
 */
export async function askedChange(
  { today, candidate, file }: Ends,
  model: QuorumModel,
  given: AskedModel & Readonly<{ details?: boolean }>,
): Promise<Readonly<{ change: Change; answer: ChangeAnswer | null }>> {
  const { changeFiles, changeObjection, changeOf, refuseImpossibleToday, stepLines, stepWords, withChangedHosts } =
    await import('#rollout');
  const asked = withImpliedSystem(file, given);
  const { system } = asked;
  const stated = await quorumsOfSystem(system);
  const method = stated?.changeMethod ?? 'unknown';
  const how = { method, model: { ...model, ...stated?.model }, ...(stated && { whyNotGiven: stated.whyNotGiven }) };
  await refuseUnsettable(candidate, model, asked);
  refuseImpossibleToday(today, candidate, how);
  const words = stepWords(system, [file, given.today]);
  const calculated = changeOf(today, candidate, { ...how, isTodayAssumed: false, words });
  const change = withChangedHosts(calculated, [file, given.today]);
  if (method === 'log') return { change, answer: null };
  const room =
    given.details === true ? { linesMax: Number.POSITIVE_INFINITY } : { rest: '--details prints their commands.' };
  const steps = stepLines(change, room);
  const hasFiles = steps.length > 0 && changeFiles(change).length > 0;
  const note = hasFiles ? ['"quorum certify" with the same arguments writes the page and the files.'] : [];
  const { needsPick, isNotForRaft, needsRewrite } = change;
  const needsSteps = change.start === undefined && steps.length > 0;
  const short = needsRewrite && { shortSteps: [...stepLines(change, { ...room, linesMax: 0 }), ...note] };
  return {
    change,
    answer: {
      objection: changeObjection(change),
      needsPick,
      isNotForRaft,
      needsRewrite,
      needsSteps,
      steps: [...steps, ...note],
      ...short,
    },
  };
}
