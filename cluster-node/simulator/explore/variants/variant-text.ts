import { wholeAnswer } from '#foundation';
import { systemText } from '#quorums';
import { endLines, type Took, tookText } from '../explore-text.ts';
import type { VariantExploration } from './explore-variant.ts';
import { type Setting, strategyNames } from './variant.ts';
import type { VariantScope } from './variants.ts';

/** The report of the exploration of a variant: its scope, its size, the situations that occurred, and the path to a violation. */
export function variantText({ variant, mutant, system, plan }: VariantScope, found: VariantExploration & Took): string {
  const { states, plans, transitions, depth, violation } = found;
  const items = [
    `variant     ${variant.name}: ${variant.idea}`,
    ...(mutant === null ? [] : [`mutant      ${mutant.name}: ${mutant.wrongStep}`]),
    `quorums     ${systemText(system)}`,
    `rounds      ${planText(plan)}; each starts at any time or never`,
    'proposers   p1 with the value x, p2 with the value y',
    'messages    delayed, lost, duplicated and reordered',
    'excluded    more than one instance; loss of synced data; the passage of time',
    '',
    `${states} states${plans === 1 ? '' : ` in ${plans} mixtures`}, ${transitions} transitions, depth ${depth}`,
    tookText(found),
    '',
    ...(violation === null
      ? [...situationLines(found), '', ...endLines(found.end)]
      : [
          `violation (${violation.judge}): ${violation.message}`,
          `shortest path to the violation${plan.includes('any') ? `, with rounds ${planText(violation.plan)}` : ''}:`,
          ...violation.path.map((line, index) => `${String(index + 1).padStart(3)}  ${line}`),
        ]),
  ];
  return wholeAnswer([[{ items }]]);
}

function planText(plan: Setting['plan']): string {
  const rounds = plan.map((name, place) => `${place + 1} by ${name === 'any' ? 'any strategy' : name}`).join(', ');
  return plan.includes('any') ? `${rounds} (${strategyNames.join(', ')})` : rounds;
}

function situationLines({ situations }: VariantExploration): readonly string[] {
  return Object.entries(situations).map(([name, occurred]) => `${occurred ? 'reached    ' : 'NOT reached'} ${name}`);
}
