import { type Answer, type AnswerPart, oneScreen, toCopy, withShortNames } from '#foundation';
import { accountParts } from './account-parts.ts';
import type { Certificate } from './certificate.ts';
import { stepParts } from './certified-steps.ts';
import type { Certified } from './certify.ts';
import { stepLines } from './change-over.ts';
import { convictingSceneParts, retestPart } from './convicting-scene.ts';
import { crashesLines } from './crashes-text.ts';
import { failedRulesParts } from './failed-rules.ts';
import { failureParts, softwareFindingsParts } from './failure-parts.ts';
import { failuresIn, isLesserFailure } from './failures.ts';
import { gainPart } from './gain-text.ts';
import { givesSteps } from './gives-steps.ts';
import { changedBuildSentence, identityPart } from './identity-text.ts';

/** A full screen keeps so many of the things that were not tested, and gives up its empty lines and the ends of long lines for them. */
const untestedMin = 3;

/** The answer with its reason, on one screen. The page has the whole account, the scenes of each rule, and all tests. */
export function certifiedText({ certificate, answer, page }: Certified): string {
  const { counterexample, trials, crashes, scene, performedChange, doubt, addedSettings } = certificate;
  const [failed] = failuresIn(trials);
  const shown = failed ?? certificate.softwareFindings[0];
  const isFinished = failed === undefined || isLesserFailure(failed);
  const isUnsafe = counterexample.length > 0;
  // Each sentence of a reason begins a line, so that a long one does not lose its advice.
  const sentences = withShortNames(`${answer.words}: ${answer.reason}.`).split(/(?<=\.) (?=[A-Z])/);
  const warnings = [
    ...(certificate.identity?.hasChanged === true && answer.verdict === 'invalid' ? [changedBuildSentence] : []),
    ...(crashes.loss === null || isUnsafe ? [] : [crashes.loss]),
    ...warningOf(certificate),
    ...(failed === undefined || doubt === undefined ? [] : [`The results are incomplete, because ${doubt}.`]),
  ];
  const { tested, untested } = accountParts(certificate.account, answer.reason);
  const isRed = answer.verdict === 'invalid';
  // Otherwise the account says why it was not performed.
  const tellsChange = isFinished && (isRed || certificate.isChangePerformed === true);
  const parts: Answer = [
    [
      { items: sentences },
      identityPart(certificate),
      ...stepParts(certificate.measuredSteps ?? []),
      { label: 'Outages', items: isRed ? [] : [certificate.watchedOutages ?? []].flat(), itemsMin: 0 },
      ...softwareFindingsParts(certificate),
      runbookPart(certificate, answer),
      { label: 'Warning', items: warnings },
      answer.verdict === 'invalid' && certificate.gain === null ? { items: [] } : gainPart(certificate),
    ],
    failed === undefined
      ? []
      : [...failureParts(certificate), ...failedRulesParts(certificate.failedRules), ...convictingSceneParts(scene)],
    [
      // A full screen loses its optional items from the end, so the details of the tests go before any limit.
      ...(isRed
        ? []
        : [
            { ...untested, itemsMin: untestedMin },
            { ...tested, itemsMin: 1 },
          ]),
      ...(isFinished ? detailParts(certificate) : []),
      { label: 'Change', items: performedChange !== undefined && tellsChange ? [performedChange] : [] },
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
  ];
  return oneScreen(parts);
}

/** The results of tests leave no room for commands, and measured steps have lines of their own. */
function runbookPart(certificate: Certificate, answer: Certified['answer']): AnswerPart {
  const { change, trials, isChangePerformed } = certificate;
  if (change === null || !givesSteps(certificate, answer)) return { items: [] };
  const lines = stepLines(change, trials.length > 0 ? { linesMax: 0 } : {});
  if (isChangePerformed !== true || lines.length === 0) return { items: lines, isToCopy: true, isNeverCut: true };
  const ofKeys = change.needsRewrite ? ' Each has to end by reading or writing every key again.' : '';
  return { label: 'Runbook', items: [`The page has the commands of each step and of its way back.${ofKeys}`] };
}

function detailParts(certificate: Certificate): readonly AnswerPart[] {
  const { counterexample, contestedPicks, denseHunt, trials, phases, mixedScenes } = certificate;
  const needsPhases = phases !== null && phases.needs !== 'phase2' && counterexample.length === 0;
  const ofMixed = { label: 'Mixed', items: mixedScenes === undefined ? [] : [mixedScenes], itemsMin: 0 };
  if (failuresIn(trials).length > 0) return [ofMixed];
  return [
    { label: 'Votes', items: contestedPicks?.counts ? [contestedPicks.sentence] : [], itemsMin: 0 },
    ofMixed,
    { label: 'Hunt', items: denseHunt?.lines.slice(0, 2) ?? [], itemsMin: 0 },
    { label: 'Phases', items: needsPhases ? [phases.sentences.join(' ')] : [] },
  ];
}

function settingsSentence(added: readonly string[]): string {
  return `The tests ran with ${added.join(' and ')}, as the definition asks of hunts. --set chooses others.`;
}

function warningOf({ today, isTodayUnsafe }: Certificate): readonly string[] {
  return isTodayUnsafe ? [`Today's quorums ${today} are unsafe, so writes can be lost until no node has them.`] : [];
}
