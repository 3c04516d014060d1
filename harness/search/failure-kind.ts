import { firstError } from '../judge/first-error-line.ts';
import type { Judgement } from '../judge/judge-run.ts';
import { isCrash } from '../judge/node-exits.ts';
import type { ReportedRun } from '../runner/run-and-report.ts';

/**
 * What tells the failures of one check apart: the name of the anomaly, or the words of the error line of a node that crashed. One bug may
 * have several kinds, but a frequent bug must not hide a rare one.
 */
export function failureKind({ facts }: Pick<Judgement, 'facts'>): string {
  if (facts.verdicts.some(({ verdict }) => verdict.kind === 'invalid')) return anomalyName({ facts }) ?? '';
  const lines = facts.unexpectedExits.find((exit) => isCrash(exit, facts))?.logTail.split('\n') ?? [];
  // Lines of logs have times, ids and addresses, often between quotes or brackets.
  const words = facts.alarms.length > 0 ? null : firstError(lines)?.match(/\b[a-z]+\b/gi);
  return (words ?? []).filter((word) => !/^[a-f]+$/i.test(word)).join(' ');
}

/** The rule that made a run of a hunt `unknown`. */
export function unknownKind({ findings }: Pick<Judgement, 'findings'>): string {
  return findings.find(({ verdict, subject }) => verdict === 'unknown' && subject === undefined)?.row ?? '';
}

/** The code of the first violation that a checker has found; null: there is none, or it has no code. */
export function anomalyName({ facts }: Pick<Judgement, 'facts'>): string | null {
  return facts.verdicts.find(({ verdict }) => verdict.kind === 'invalid')?.verdict.code ?? null;
}

/** The `kind` of an attempt that has failed. */
export function kindOfFailure({ judgement, cause }: Pick<ReportedRun, 'judgement' | 'cause'>): string {
  return [failureKind(judgement), cause.crashedIn ?? []].flat().join(' in ');
}

/** Whether a node itself shows that something is wrong, by a crash, an alarm or a failed assertion. No misread answer can cause that. */
export function isShownByNode({ facts }: Pick<Judgement, 'facts'>): boolean {
  return (
    facts.alarms.length > 0 ||
    facts.unexpectedExits.some((exit) => isCrash(exit, facts)) ||
    facts.verdicts.some(({ checker }) => checker.startsWith('assertion ['))
  );
}
