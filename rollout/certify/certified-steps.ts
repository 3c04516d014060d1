/** What the cluster that went through the whole change has shown after each step. */

import { type AnswerPart, type Content, htmlRow, markup, wideTable } from '#foundation';
import { limit, type WantedProof } from '#harness/judge';
import { type MeasuredStep, measuredSize, sizesText } from '#nemesis';
import { type QuorumSystem, systemJson, usesFastRounds } from '#quorums';
import { lacking } from './proofs.ts';
import { shortText } from './runbook/runbook.ts';

/** One step as `certificate.json` has it. `measured`: the quorums that the nodes used, as text; empty if none could be measured. */
export type CertifiedStep = Omit<MeasuredStep, 'quorums' | 'voters'> &
  Readonly<{ text: string; system: object; measured: string }>;

/** Adds up the steps of each environment. The old keys are those of the last one that got so far. Pure. */
export function stepsTogether(ofEach: readonly (readonly MeasuredStep[])[]): readonly MeasuredStep[] {
  const longest = ofEach.reduce((most, steps) => (steps.length >= most.length ? steps : most), []);
  return longest.map((step, place) => ({ ...step, probes: ofEach.flatMap((steps) => steps[place]?.probes ?? []) }));
}

export function certifiedStep(step: MeasuredStep): CertifiedStep {
  const { quorums, voters: _voters, ...seen } = step;
  return { text: shortText(quorums), system: systemJson(quorums), measured: sizesText(step), ...seen };
}

/**
 * What the steps have not shown. A node that keeps a smaller quorum makes a later step unsafe, so a quorum that grows has to be measured
 * wherever messages can be held. `settings` begins with today's. Pure.
 */
export function proofsOfSteps(
  steps: readonly MeasuredStep[],
  settings: readonly QuorumSystem[],
  { isSimulated, hasRegisters }: Readonly<Record<'isSimulated' | 'hasRegisters', boolean>>,
): readonly WantedProof[] {
  const ofSizes = steps.flatMap((step, place) => {
    const [before, after] = [settings[place], step.quorums];
    if (step.isBack || before?.kind !== 'cardinality' || after.kind !== 'cardinality') return [];
    return (['phase1', 'classic'] as const).flatMap((phase) => {
      if (after[phase] <= before[phase] || measuredSize(step, phase).least === after[phase]) return [];
      const words = `the larger ${phase === 'phase1' ? 'phase-1' : phase} quorum after the step to ${shortText(after)}`;
      if (phase === 'classic' && usesFastRounds(after)) return [];
      const why = `${words} could not be measured; if the nodes have a leader, name it with "leader" in the definition`;
      return isSimulated ? lacking(words, why) : limit(words, 'only the simulator can measure it on these nodes');
    });
  });
  const isFastUnseen = ({ isBack, quorums, probes }: MeasuredStep): boolean =>
    !isBack && usesFastRounds(quorums) && !probes.some(({ phase }) => phase === 'fast');
  const isClassicUnseen = (step: MeasuredStep): boolean =>
    !step.isBack && usesFastRounds(step.quorums) && measuredSize(step, 'classic').least === null;
  return [
    ...ofSizes,
    ...(steps.some(isClassicUnseen) ? [limit('the classic quorum after a step', 'fast rounds hide it')] : []),
    ...(steps.some(isFastUnseen) ? [limit('the fast quorum after a step', 'the messages did not show it')] : []),
    ...(steps.length > 0 && !hasRegisters ? [limit('old data after a step', 'it needs the workload "register"')] : []),
  ];
}

/** One line for each step, and one for the whole way back. */
export function stepParts(steps: readonly CertifiedStep[]): readonly AnswerPart[] {
  const back = steps.filter(({ isBack }) => isBack);
  const ofBack = back.map(({ text, measured }) => `${text} (measured: ${measured || 'nothing'})`).join(', then ');
  return [
    ...steps
      .filter(({ isBack }) => !isBack)
      .map((step, place) => ({
        label: `Step ${place + 1}`,
        items: [`${step.text}. Measured afterwards: ${step.measured || 'nothing'}.${keysText([step])}`],
      })),
    { label: 'Way back', items: back.length === 0 ? [] : [`${ofBack}.${keysText(back)}`] },
  ];
}

function keysText(steps: readonly CertifiedStep[]): string {
  const [due = 0, read] = (['due', 'read'] as const).map((name) =>
    steps.reduce((sum, { oldKeys }) => sum + oldKeys[name], 0),
  );
  return due === 0
    ? ''
    : ` ${read} of ${due} old keys were read${steps.length > 1 ? '' : ' through a smallest quorum'}.`;
}

export function measuredStepsSection(steps: readonly CertifiedStep[]): Content {
  if (steps.length === 0) return null;
  const rows = steps.map(({ isBack, text, measured, oldKeys: { due, read }, failure }, place) =>
    htmlRow([
      isBack ? 'Way back' : `Step ${place + 1}`,
      text,
      [measured, failure?.sentence].filter(Boolean).join('; ') || 'nothing',
      due === 0 ? 'none' : `${read} of ${due}`,
    ]),
  );
  return markup`<h2>What each step has done</h2>
<p>One cluster went through all steps and back, under load and faults. Before each step, keys were written while only a smallest quorum was up. After it, the nodes were cut down to their smallest quorums and to one node fewer, and the old keys were read through the nodes that were least likely to have them.</p>
${wideTable(['', 'Quorums', 'Measured afterwards', 'Old keys read'], rows)}`;
}
