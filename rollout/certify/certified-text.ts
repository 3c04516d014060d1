import { type AnswerPart, oneScreen, toCopy, withShortNames } from '#foundation';
import { testedRulesSentence, weakRulesSentence } from '../rules/rules-text.ts';
import type { Certificate } from './certificate.ts';
import type { Certified } from './certify.ts';
import { convictingSceneParts, retestPart } from './convicting-scene.ts';
import { crashesLines } from './crashes-text.ts';
import { failedRulesParts } from './failed-rules.ts';

/** The answer with its reason, on one screen. The page has the scenes of each rule, and all tests. */
export function certifiedText({ certificate, answer, page }: Certified): string {
  const { counterexample, trials, crashes, scene } = certificate;
  const failed = trials.find(({ verdict }) => verdict === 'invalid');
  const isUnsafe = counterexample.length > 0;
  // Each sentence of a reason begins a line, so that a long one does not lose its advice.
  const reason = withShortNames(`${answer.words}: ${answer.reason}.`).split(/(?<=\.) (?=[A-Z])/);
  const warnings = [...(crashes.loss === null || isUnsafe ? [] : [crashes.loss]), ...warningOf(certificate)];
  return oneScreen([
    [{ items: reason }, { label: 'Warning', items: warnings }],
    failed === undefined
      ? evidenceParts(certificate, answer.reason)
      : [...failedRulesParts(certificate.failedRules), ...convictingSceneParts(scene)],
    // Its last line is a command.
    [
      { label: 'Why', items: counterexample.slice(0, -1) },
      { items: counterexample.slice(-1), isToCopy: true },
    ],
    [
      toCopy('Page', page),
      toCopy('Files', failed?.directory),
      toCopy('Reproduce', failed?.directory && failed.command),
      retestPart(scene),
    ],
  ]);
}

function evidenceParts(certificate: Certificate, reason: string): readonly AnswerPart[] {
  const { counterexample, contestedPicks, denseHunt, trials, phases, crashes, rules } = certificate;
  const ofRules = trials.length > 0 && rules.length > 0 ? [testedRulesSentence(rules), weakRulesSentence(rules)] : [];
  const needsPhases = phases !== null && phases.needs !== 'phase2' && counterexample.length === 0;
  return [
    { label: 'Rules', items: ofRules.filter((sentence) => !reason.includes(sentence)) },
    { label: 'Votes', items: contestedPicks === null ? [] : [contestedPicks.sentence] },
    { label: 'Hunt', items: denseHunt?.lines.slice(0, 2) ?? [], itemsMin: 0 },
    { label: 'Phases', items: needsPhases ? [phases.sentences.join(' ')] : [] },
    { items: crashesLines(crashes), itemsMin: 0 },
  ];
}

/** Without `--today` the answer says nothing about the change, but most clusters have majorities. */
function warningOf({ change, today }: Certificate): readonly string[] {
  if (change === null || change.method === 'log' || !change.isTodayAssumed || change.sideBySide === 'safe') return [];
  return [`If your quorums are ${today} today, a rolling restart can lose writes. Examine the change with --today.`];
}
