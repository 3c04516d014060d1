import { UsageError } from '#foundation';
import { type JudgedRun, type Judgement, type JudgingLimits, judgeRun } from '../judge/judge-run.ts';
import { readObservations } from '../run/stored-run.ts';

/**
 * The judgement of a run whose cluster has failed its start or its first requests, if that is `invalid`. A node that never became ready
 * may have a wrong command, so its exit and the crashes and alarms in the logs are only quoted.
 * @throws `refusal`, or a UsageError that also quotes them
 */
export async function earlyViolation(run: JudgedRun, refusal: UsageError, limits: JudgingLimits): Promise<Judgement> {
  const observations = readObservations(run.files);
  if (observations?.isRefused !== true) throw refusal;
  const judgement = await judgeRun(run, limits);
  const first = judgement.findings.find(({ verdict }) => verdict === 'invalid');
  if (first === undefined) throw refusal;
  const { verdicts, unexpectedExits } = judgement.facts;
  const wereAllReady = observations.collected !== undefined;
  if (wereAllReady || unexpectedExits.length > 0 || verdicts.some(({ verdict }) => verdict.kind === 'invalid'))
    return judgement;
  throw new UsageError(`${refusal.message} Also, ${first.sentence}`);
}
