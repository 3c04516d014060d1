import type { QuorumModel, QuorumSystem, Zone } from '#quorums';
import { type ChangeAnswer, pickObjection } from '#quorums/report';
import type { Change } from '#rollout';
import { type AskedModel, quorumsOfSystem, refuseUnsettable, withImpliedSystem } from './asked-model.ts';

/** The two ends of a change, and the new one as the user named it. `lost`: what the loss of one of the `zones` stops only afterwards. */
type Ends = Readonly<{
  today: QuorumSystem;
  candidate: QuorumSystem;
  file: string | undefined;
  zones: readonly Zone[] | null;
  lost: string | null;
}>;

/**
 * The change of `quorum check --today`, as `quorum certify` examines it. `answer` is null for nodes that agree on new quorums through their
 * log, because they never have two settings at once, unless a zone speaks against the change. The imports take long, so only `--today` loads them.
 * @throws UsageError
 */
export async function askedChange(
  { today, candidate, file, zones, lost }: Ends,
  model: QuorumModel,
  given: AskedModel & Readonly<{ details?: boolean }>,
): Promise<Readonly<{ change: Change; answer: ChangeAnswer | null }>> {
  const {
    changeFiles,
    changeObjection,
    changeOf,
    needsItsSteps,
    refuseImpossibleToday,
    stepLines,
    stepWords,
    withChangedHosts,
  } = await import('#rollout');
  const asked = withImpliedSystem(file, given);
  const { system } = asked;
  const stated = await quorumsOfSystem(system);
  const method = stated?.changeMethod ?? 'unknown';
  const how = { method, model: { ...model, ...stated?.model }, ...(stated && { whyNotGiven: stated.whyNotGiven }) };
  await refuseUnsettable(candidate, model, asked);
  refuseImpossibleToday(today, candidate, how);
  const words = stepWords(system, [file, given.today]);
  const calculated = changeOf(today, candidate, { ...how, isTodayAssumed: false, words, zones });
  const change = withChangedHosts(calculated, [file, given.today]);
  if (method === 'log' && lost === null) return { change, answer: null };
  // A system that changes one member at a time has no other way than the steps.
  const isStepwise = change.method === 'members' && needsItsSteps(change);
  const ofChange = (isStepwise ? null : changeObjection(change)) ?? (method === 'log' ? null : pickObjection(change));
  // As in a certificate, only a loss of writes comes before the loss of a zone.
  const isOfZones = lost !== null && ofChange?.verdict !== 'invalid';
  const also = ofChange === null ? '' : `. Also, ${ofChange.reason}`;
  const objection = isOfZones ? ({ verdict: 'invalid', reason: `${lost}${also}`, isOfZones } as const) : ofChange;
  const room =
    given.details === true ? { linesMax: Number.POSITIVE_INFINITY } : { rest: '--details prints their commands.' };
  const steps = stepLines(change, room);
  const hasFiles = steps.length > 0 && changeFiles(change).length > 0;
  const note = hasFiles ? ['"quorum certify" with the same arguments writes the page and the files.'] : [];
  const { needsPick, isNotForRaft, needsRewrite } = change;
  const needsSteps = (isStepwise || change.start === undefined) && steps.length > 0;
  const shown =
    isOfZones && given.details !== true
      ? { steps: steps.length === 0 ? [] : ['If you accept this loss, --details prints the steps.'] }
      : { steps: [...steps, ...note], shortSteps: [...stepLines(change, { ...room, linesMax: 0 }), ...note] };
  return { change, answer: { objection, needsPick, isNotForRaft, needsRewrite, needsSteps, ...shown } };
}
