import type { QuorumModel, QuorumSystem } from '#quorums';
import type { ChangeAnswer } from '#quorums/report';
import type { Change } from '#rollout';
import { type AskedModel, refuseUnsettable, withImpliedSystem } from './asked-model.ts';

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
  const { changeFiles, changeObjection, changeOf, stepLines, stepWords, withChangedHosts } = await import('#rollout');
  const { system } = withImpliedSystem(file, given);
  const method = system === undefined ? 'unknown' : await (await import('#systems')).systemNamed(system).changeMethod();
  const words = stepWords(system, [file, given.today]);
  const calculated = changeOf(today, candidate, { method, isTodayAssumed: false, model, words });
  // Its request would be refused.
  if (calculated.method === 'reconfig') refuseUnsettable(candidate, model, { system: system ?? 'zookeeper' });
  const change = withChangedHosts(calculated, [file, given.today]);
  if (method === 'log') return { change, answer: null };
  const room =
    given.details === true ? { linesMax: Number.POSITIVE_INFINITY } : { rest: '--details prints their commands.' };
  const steps = stepLines(change, room);
  const hasFiles = steps.length > 0 && changeFiles(change).length > 0;
  const note = hasFiles ? ['"quorum certify" with the same arguments writes the page and the files.'] : [];
  const { needsPick, isNotForRaft } = change;
  const needsSteps = change.start === undefined && steps.length > 0;
  return {
    change,
    answer: { objection: changeObjection(change), needsPick, isNotForRaft, needsSteps, steps: [...steps, ...note] },
  };
}
