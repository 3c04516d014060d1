import type { Verdict } from '../../verdict.ts';
import { consistencyModels, modelsImpliedBy } from '../consistency-models.ts';
import { anomalySentences } from '../transaction-verdict.ts';
import type { SessionsResult } from './check-sessions.ts';

/**
 * Converts a session result to a verdict that explains the weakest broken level. The details use the same names as the
 * cycle search: `not` is the weakest model ruled out, and `alsoNot` lists the stronger ones, as far as they respect
 * sessions.
 */
export function sessionVerdict(result: SessionsResult): Verdict {
  const { level, kept, broken, counts, anomalies, transactionCount, sessionCount, untracedReads, stopped } = result;
  const anomalyTypes = Object.keys(anomalies);
  const [weakest] = broken;
  const alsoNot = weakest === undefined ? [] : strongerThan(weakest);
  const details = { ...result, consistency: [level], anomalyTypes, not: broken.slice(0, 1), alsoNot };
  const size = `${transactionCount} transactions of ${sessionCount} sessions`;
  if (weakest !== undefined) {
    const standing = kept.length === 0 ? 'No weaker level is satisfied.' : `Satisfied: ${kept.join(', ')}.`;
    const broke = `${size} break ${broken.join(' and ')}. ${standing}`;
    return { kind: 'invalid', evidence: [...anomalySentences(anomalyTypes, { counts, anomalies }), broke], details };
  }
  const unknown = [
    ...(stopped === null ? [] : [`The ${stopped} limit was reached. Raise it, or check a shorter history.`]),
    ...(untracedReads === 0
      ? []
      : [
          `${untracedReads} reads saw values that several transactions wrote, so their writer is unknown. Write each value once.`,
        ]),
    ...(stopped !== null || kept.includes(level)
      ? []
      : [`No violation of ${level} was found, which does not prove that the level is satisfied.`]),
  ];
  if (unknown.length > 0) return { kind: 'unknown', reasons: unknown, details };
  return { kind: 'valid', evidence: [`${size} satisfy ${level}: some order of commits explains them all.`], details };
}

function strongerThan(level: string): readonly string[] {
  return consistencyModels.filter((model) => model !== level && modelsImpliedBy(model).has(level));
}
