import { exitStatus } from '#foundation';
import type { IgnoredSetting } from '#harness/stored';
import type { NamedVerdict } from '#interfaces';
import { faultTraits, hitNodes } from '#nemesis';
import { type FaultWindow, partsOfWindow } from './fault-windows.ts';
import { exitSentence } from './node-exits.ts';
import { checkComplains } from './proofs.ts';
import { rowOf, ruleOf } from './rules.ts';
import type { RunFacts } from './run-facts.ts';
import type { RuleResult } from './verdict-table.ts';

type Judged = Readonly<{ facts: RunFacts; found: readonly RuleResult[] }>;

/** Makes each violation `unknown` that a setting could explain which the simulator has ignored. It is a complaint, so no hunt passes with it. Pure. */
export function discountIgnored(
  { facts, found }: Judged,
  settings: readonly IgnoredSetting[],
  windows: readonly FaultWindow[],
): Judged {
  const relevant = settings.filter((one) => one.after === undefined || windows.some((window) => wakes(window, one)));
  const doubted: RuleResult[] = [];
  const others: RuleResult[] = [];
  for (const finding of found) {
    const causes = finding.verdict === 'invalid' ? relevant.filter((one) => explains(one, finding, facts)) : [];
    if (causes.length === 0) others.push(finding);
    else
      doubted.push({
        row: rowOf('ignoredSetting'),
        verdict: 'unknown',
        exitStatus: exitStatus.unknown,
        isComplaint: true,
        sentence: doubtText(causes, finding.sentence),
      });
  }
  if (doubted.length === 0) return { facts, found };
  const ofData = relevant.filter((one) => one.explains === 'anything');
  const undecided = ({ checker, verdict }: NamedVerdict): NamedVerdict => ({
    checker,
    verdict:
      verdict.kind === 'invalid'
        ? { kind: 'unknown', code: checkComplains, reasons: [doubtText(ofData, verdict.evidence[0] ?? '')] }
        : verdict,
  });
  return {
    facts: ofData.length === 0 ? facts : { ...facts, alarms: [], verdicts: facts.verdicts.map(undecided) },
    found: [
      ...others.filter(({ verdict }) => verdict === 'invalid'),
      ...doubted,
      ...others.filter(({ verdict }) => verdict !== 'invalid'),
    ],
  };
}

/** Whether the window has a fault after which the setting matters. */
function wakes(window: FaultWindow, { node, after }: IgnoredSetting): boolean {
  return partsOfWindow(window).some((fault) => {
    if (fault.kind === 'overlap' || fault.kind === 'quorum') return false;
    const variant = 'variant' in fault ? String(fault.variant) : '';
    const ending = 'ending' in fault ? fault.ending : null;
    const isPower = fault.kind === 'power' || ending === 'power';
    if (after === 'lost-packets') return isPower || fault.kind === 'partition' || /vanish|move/.test(variant);
    if (!hitNodes(fault).includes(node)) return false;
    if (after === 'move') return variant.includes('move');
    if (after === 'clean-stop') return ['stop', 'recreate', 'upgrade'].includes(fault.kind);
    return (faultTraits(fault.kind).endsNodes === true || ending !== null) && (after === 'restart' || !isPower);
  });
}

function explains({ node, explains: reach }: IgnoredSetting, finding: RuleResult, facts: RunFacts): boolean {
  const { id, family } = ruleOf(finding);
  if (reach === 'anything') return true;
  if (id === 'crash')
    return facts.unexpectedExits.some((exit) => exit.node === node && exitSentence(exit) === finding.sentence);
  if (family !== 'stuck')
    return (facts.loggedCrashes ?? []).some((one) => one.row === finding.row) && finding.node === node;
  return reach === 'outage' || (facts.restarts ?? []).some((one) => one.node === node && one.isLooping);
}

function doubtText(causes: readonly IgnoredSetting[], sentence: string): string {
  const names = causes.map(({ key, node }) => `"${key}" of ${node}`).join(' or ');
  return `${names}, which the simulator ignores, could explain this finding: ${sentence}`;
}
