import { type AnswerPart, type Content, htmlList, markup, withShortNames } from '#foundation';
import type { Certificate, Trial } from './certificate.ts';
import { failedCause } from './failed-rules.ts';
import { failuresIn, isLesserFailure } from './failures.ts';
import type { RunLink } from './run-links.ts';

/** What the screen says about the failed tests, below the worst failure. Empty: no test has failed. */
export function failureParts(
  certificate: Pick<Certificate, 'trials' | 'controls' | 'missing' | 'failedRules' | 'isNotForRaft'>,
): readonly AnswerPart[] {
  const [worst, ...others] = failuresIn(certificate.trials);
  if (worst === undefined) return [];
  // A fix of the failure would not end in a pass, if the nodes cannot make the change.
  const ofChange = certificate.trials.filter(({ what }) => what.startsWith('the change '));
  const unproved = ofChange.every(({ verdict }) => verdict === 'unknown') ? ofChange.slice(-1) : [];
  return [
    { label: 'Not proved', items: unproved.map(({ sentence }) => withShortNames(sentence)), itemsMin: 1 },
    { label: 'Blame', items: worst.blame === undefined ? [] : [worst.blame.sentence], isNeverCut: true },
    { label: 'Also', items: others.map(shortFailure), itemsMin: 1 },
    { label: 'Otherwise', items: isLesserFailure(worst) ? [otherwise(certificate)] : [] },
    { label: 'To do', items: [remedyFor(worst, certificate)] },
  ];
}

const oldBugAdvice = 'Keeping your quorums does not avoid it. Fix it, or report it and certify a release without it.';

/** The bugs that are no objection to the change. They stand below the answer, so that nobody overlooks them. */
export function softwareFindingsParts({
  softwareFindings,
}: Pick<Certificate, 'softwareFindings'>): readonly AnswerPart[] {
  const items = softwareFindings.map(shortFailure);
  return [
    { label: 'Finding', items, itemsMin: 1 },
    { label: 'Advice', items: items.length === 0 ? [] : [oldBugAdvice] },
  ];
}

export function softwareFindingsSection(
  { softwareFindings }: Pick<Certificate, 'softwareFindings'>,
  link: RunLink,
): Content {
  const items = softwareFindings.map((one) => foundText(one, link));
  return (
    items.length > 0 &&
    markup`<h2>Findings of the software</h2><p>Today's quorums have these bugs too, so they are no objection to the change. ${oldBugAdvice}</p>${htmlList(items)}`
  );
}

/** The failed tests for the page, each in full, with the remedy for the worst. */
export function failuresSection(
  certificate: Pick<Certificate, 'trials' | 'failedRules' | 'isNotForRaft'>,
  link: RunLink,
): Content {
  const failures = failuresIn(certificate.trials);
  const [worst] = failures;
  if (worst === undefined) return null;
  const items = failures.map(
    (one) =>
      markup`${one.blame !== undefined && markup`<strong>${one.blame.sentence}</strong> `}${foundText(one, link)}`,
  );
  return markup`<h2>Failed tests</h2>${htmlList(items)}<p>To do: ${remedyFor(worst, certificate)}</p>`;
}

function foundText({ what, sentence, directory, command, blame }: Trial, link: RunLink): Content {
  return markup`The test of ${what} found: ${sentence}
<span class="runs">${directory !== undefined && link(directory, 'its run')} ${blame?.directory !== undefined && link(blame.directory, "the run with today's quorums")}</span>
<p class="command">Reproduce: <code>${command}</code></p>`;
}

const blameWords = {
  today: "With today's quorums too: ",
  change: 'Only with the new quorums: ',
  unknown: '',
} as const;

function shortFailure({ sentence, blame }: Trial): string {
  return withShortNames(`${blameWords[blame?.on ?? 'unknown']}${sentence}`);
}

/** The tests go on after a crash or a stall, so their other results count. */
function otherwise({ controls, missing: [lack] }: Pick<Certificate, 'controls' | 'missing'>): string {
  if (lack !== undefined) return `No test saw wrong data, but ${lack}.`;
  const convicted = new Intl.ListFormat('en-GB').format(controls.map(({ what }) => what));
  return `All tests ran, and none saw wrong data. On the same code they convicted ${convicted}.`;
}

function remedyFor(
  failed: Trial,
  { failedRules: rules, isNotForRaft }: Pick<Certificate, 'failedRules' | 'isNotForRaft'>,
): string {
  const { blame, exitStatus } = failed;
  if (failed.isMeasured === true)
    return "Keep today's quorums. Find out where the nodes get theirs after a restart, and certify again after a fix.";
  if (exitStatus !== undefined && isLesserFailure(failed))
    return `If your nodes end on purpose, add "allowedExits: [${exitStatus}]" to the definition. Otherwise fix the crash.`;
  if (blame?.on === 'today') return oldBugAdvice;
  if (failedCause(rules) !== null && isNotForRaft === true)
    return 'Elections need 2L > N. With "quorumModel: { rounds: elected }", all quorum commands check that.';
  if (blame?.on !== 'change')
    return 'Find the cause in the files of the run, or send them to the makers of the software. Certify the fixed release.';
  return "Keep today's quorums. Choose other new ones or fix the nodes, and certify again.";
}
