import type { Op } from '#checker';
import { finalChecker, noDataText, type RunFacts, restartSentence } from '#harness/judge';
import { checkByCommand } from '#workloads';
import type { CutOutcome } from './cut-request.ts';

/** A line of the report. `skipped`: something could not be tried. `unseen`: it was tried, and not seen at work. */
export type CheckFinding = Readonly<{
  kind: 'ok' | 'problem' | 'violation' | 'unseen' | 'skipped';
  text: string;
  /** The page of the run that has shown a violation. */
  page?: string;
}>;

const good = (text: string): CheckFinding => ({ kind: 'ok', text });
const problem = (text: string): CheckFinding => ({ kind: 'problem', text });

export const isProblem = ({ kind }: CheckFinding): boolean => kind === 'problem';

/** With fewer attempts, all may fail by chance: a cas often finds a different value. */
const triesMin = 5;

/** One finding for each kind of operation: how many succeeded, or why none did. */
export function operationFindings(ops: readonly Op[]): readonly CheckFinding[] {
  const kinds = [...new Set(ops.map(({ f }) => f))].toSorted();
  return kinds.map((f) => {
    const ended = ops.filter((op) => op.f === f && op.type !== 'invoke');
    const count = (type: Op['type']): number => ended.filter((op) => op.type === type).length;
    if (count('ok') === 0) {
      const error = ended.findLast((op) => op.error !== undefined)?.error ?? 'no response';
      if (ended.length < triesMin) {
        return { kind: 'skipped', text: `${f}: only ${ended.length} were tried, and none succeeded (${error})` };
      }
      return problem(`${f}: none of ${ended.length} succeeded. The last error was: ${error}`);
    }
    const unknown = ended.findLast(({ type }) => type === 'info');
    if (unknown === undefined) return good(`${f}: ${count('ok')} of ${ended.length} succeeded`);
    return problem(
      `${f}: ${count('info')} of ${ended.length} ended with an unknown outcome although no fault was injected, which weakens the check: ` +
        `${unknown.error ?? 'no reason'}. If such a request definitely has no effect, report it as a definite failure.`,
    );
  });
}

/** The finding about the history of a run; none for a violation, which the verdict of the run reports. */
export function answersFinding({
  verdicts: [history],
  ops,
  checksNoData = false,
}: Pick<RunFacts, 'verdicts' | 'ops' | 'checksNoData'>): readonly CheckFinding[] {
  const { verdict } = history ?? {};
  if (verdict?.kind === 'valid' && 'model' in verdict && verdict.model === checkByCommand)
    return [
      good(
        `responses: ${ops.ok} operations succeeded${checksNoData ? `; ${noDataText}` : `, and only "${finalChecker}" judges them`}`,
      ),
    ];
  if (verdict?.kind === 'valid')
    return [good(`responses: ${ops.ok} successful operations are consistent, in a run of their own`)];
  if (verdict?.kind !== 'unknown') return [];
  return [
    {
      kind: verdict.code === 'refused' ? 'problem' : 'unseen',
      text: `responses: ${verdict.reasons.slice(0, 3).join(' ')}`,
    },
  ];
}

/** The problem of an `eventually` that gave no result. `TrialRuns` reports its other outcomes. */
export function finalCheckProblems({ verdicts }: Pick<RunFacts, 'verdicts'>): readonly CheckFinding[] {
  return verdicts.flatMap(({ checker, verdict }) =>
    checker === finalChecker && verdict.kind === 'unknown' ? [problem(`${checker}: ${verdict.reasons.join(' ')}`)] : [],
  );
}

export function restartFindings(restarts: RunFacts['restarts'] = []): readonly CheckFinding[] {
  return restarts.map((one) => (one.isLooping ? problem : good)(`restart: ${restartSentence(one)}`));
}

/** The finding about the driver's behaviour on a cut connection. */
export function cutFinding(outcome: CutOutcome): CheckFinding | null {
  if (outcome === 'no-value') return null;
  if (outcome === 'unseen') {
    const text =
      'cut connection: the written value was not seen on its way to the node. Either the client connects to an address other than that of its node, or it sends values in a form that is not recognized.';
    return { kind: 'skipped', text };
  }
  const { arrivals, completion } = outcome;
  if (arrivals > 1) {
    return problem(
      `cut connection: the write arrived ${arrivals} times. The driver silently retries, so a write can take effect twice and a correct system can be reported as invalid. Disable its retries.`,
    );
  }
  if (completion.kind === 'ok') return problem('cut connection: the client reported success without a response.');
  if (completion.kind === 'rejected' || !completion.sent) {
    return problem(
      `cut connection: the write had arrived, but the client reports that it definitely failed (${completion.error}). Report this error as unknown, or a correct system can be reported as invalid.`,
    );
  }
  return good('cut connection: the write arrived once, and its outcome counts as unknown');
}
