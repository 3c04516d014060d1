import type { NamedVerdict, SystemAudit } from '#interfaces';
import { checkComplains } from './proofs.ts';

/** The checkers' verdicts, and the contradictions in the run's record. */
export type UncheckedVerdicts = Readonly<{
  /** The verdict on the clients' history. */
  history: NamedVerdict;
  audit: Pick<SystemAudit, 'verdicts' | 'alarms' | 'witness'>;
  /** The verdicts on what the harness has recorded of the nodes (default: none). */
  oracles?: readonly NamedVerdict[];
  /** Contradictions in the record itself. */
  contradictions: readonly string[];
  /** Kills and restarts that did not happen as planned (default: none). */
  deviations?: readonly string[];
}>;

/**
 * The verdicts without the violations that the record does not support. `alarms`: the nodes' alarms, whether or not they count as evidence.
 */
export type SupportedVerdicts = Readonly<{
  verdicts: readonly NamedVerdict[];
  contradictions: readonly string[];
  areAlarmsEvidence: boolean;
}>;

/**
 * If the record of the harness is wrong, a violation in the history or by an oracle says nothing about the system, and that verdict
 * becomes `unknown`. Violations in the nodes' own files still count, unless the harness misconfigured or damaged the nodes.
 */
export function discountUnsupported(given: UncheckedVerdicts): SupportedVerdicts {
  const { history, audit, oracles = [], contradictions, deviations = [] } = given;
  const { contradictions: seen = [], explainsHistory = null } = audit.witness ?? {};
  const mistreatedNodes = [...(audit.witness?.mistreatedNodes ?? []), ...deviations];
  const isRefuted = history.verdict.kind === 'invalid' && explainsHistory === true;
  const isTooLenient = history.verdict.kind === 'valid' && explainsHistory === false;
  const found = [
    ...contradictions,
    ...seen,
    ...mistreatedNodes,
    ...(isRefuted
      ? [`${history.checker} rejects the history, although the nodes' log explains every response in it`]
      : []),
    ...(isTooLenient
      ? [`${history.checker} accepts the history, although the nodes' log does not explain every response in it`]
      : []),
  ];
  const nodesRanAsPlanned = mistreatedNodes.length === 0;
  return {
    verdicts: [
      found.length === 0 ? history : downgradeToUnknown(history),
      ...(nodesRanAsPlanned ? audit.verdicts : audit.verdicts.map(downgradeToUnknown)),
      ...(found.length === 0 ? oracles : oracles.map(downgradeToUnknown)),
    ],
    contradictions: found,
    areAlarmsEvidence: nodesRanAsPlanned,
  };
}

function downgradeToUnknown(named: NamedVerdict): NamedVerdict {
  const { checker, verdict } = named;
  if (verdict.kind !== 'invalid') return named;
  const [first = ''] = verdict.evidence;
  const reason = `This is not evidence against the nodes, because the record of the run is wrong: ${first}`;
  return { checker, verdict: { kind: 'unknown', code: checkComplains, reasons: [reason] } };
}
