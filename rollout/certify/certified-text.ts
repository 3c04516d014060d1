import { type AnswerPart, oneScreen, toCopy, withShortNames } from '#foundation';
import { testedRulesSentence, weakRulesSentences } from '../rules/rules-text.ts';
import type { Certificate } from './certificate.ts';
import type { Certified } from './certify.ts';
import { stepLines } from './change-over.ts';
import { convictingSceneParts, retestPart } from './convicting-scene.ts';
import { crashesLines } from './crashes-text.ts';
import { failedRulesParts } from './failed-rules.ts';
import { failureParts, softwareFindingsPart } from './failure-parts.ts';
import { failuresIn, isLesserFailure } from './failures.ts';

/** The answer with its reason, on one screen. The page has the scenes of each rule, and all tests. */
export function certifiedText({ certificate, answer, page }: Certified): string {
  const { counterexample, trials, crashes, scene, change, performedChange, doubt, addedSettings = [] } = certificate;
  const [failed] = failuresIn(trials);
  const shown = failed ?? certificate.softwareFindings?.[0];
  const isFinished = failed === undefined || isLesserFailure(failed);
  const isUnsafe = counterexample.length > 0;
  // Each sentence of a reason begins a line, so that a long one does not lose its advice.
  const reason = withShortNames(`${answer.words}: ${answer.reason}.`).split(/(?<=\.) (?=[A-Z])/);
  const warnings = [
    ...(crashes.loss === null || isUnsafe ? [] : [crashes.loss]),
    ...warningOf(certificate),
    ...(failed === undefined || doubt === undefined ? [] : [`The results are incomplete, because ${doubt}.`]),
  ];
  return oneScreen([
    [
      { items: reason },
      softwareFindingsPart(certificate),
      { items: change === null ? [] : stepLines(change), isNeverCut: true },
      { label: 'Warning', items: warnings },
    ],
    failed === undefined
      ? evidenceParts(certificate, answer.reason)
      : [...failureParts(certificate), ...failedRulesParts(certificate.failedRules), ...convictingSceneParts(scene)],
    [
      { label: 'Change', items: performedChange !== undefined && isFinished ? [performedChange] : [] },
      { label: 'Mixed', items: certificate.mixedScenes !== undefined && isFinished ? [certificate.mixedScenes] : [] },
      {
        label: 'Settings',
        items: addedSettings.length > 0 && trials.length > 0 ? [settingsSentence(addedSettings)] : [],
      },
      { items: crashesLines(crashes), isNeverCut: true },
    ],
    // Its last line is a command.
    [
      { label: 'Why', items: counterexample.slice(0, -1) },
      { items: counterexample.slice(-1), isToCopy: true },
    ],
    [
      toCopy('Page', page),
      toCopy('Files', shown?.directory),
      toCopy('Reproduce', shown?.directory && shown.command),
      retestPart(scene),
    ],
  ]);
}

function evidenceParts(certificate: Certificate, reason: string): readonly AnswerPart[] {
  const { counterexample, contestedPicks, denseHunt, trials, phases, rules } = certificate;
  const ofRules =
    trials.length > 0 && rules.length > 0 ? [testedRulesSentence(rules), ...weakRulesSentences(rules)] : [];
  const needsPhases = phases !== null && phases.needs !== 'phase2' && counterexample.length === 0;
  return [
    { label: 'Rules', items: ofRules.filter((sentence) => !reason.includes(sentence)) },
    { label: 'Votes', items: contestedPicks === null ? [] : [contestedPicks.sentence] },
    { label: 'Hunt', items: denseHunt?.lines.slice(0, 2) ?? [], itemsMin: 0 },
    { label: 'Phases', items: needsPhases ? [phases.sentences.join(' ')] : [] },
  ];
}

function settingsSentence(added: readonly string[]): string {
  return `The tests ran with ${added.join(' and ')}, as the definition asks of hunts. --set chooses others.`;
}

/** Without `--today` the answer says nothing about the change, but most clusters have majorities. */
function warningOf({ change, today, isTodayUnsafe = false }: Certificate): readonly string[] {
  if (isTodayUnsafe) return [`Today's quorums ${today} are unsafe, so writes can be lost until no node has them.`];
  if (change === null || change.method === 'log' || !change.isTodayAssumed || change.sideBySide === 'safe') return [];
  return [`If your quorums are ${today} today, a rolling restart can lose writes. Examine the change with --today.`];
}
