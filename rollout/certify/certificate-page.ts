import { type Content, htmlList, htmlPage, type Markup, markup, styleOf, wayBack, withShortNames } from '#foundation';
import type { Answer, Certificate } from './certificate.ts';
import { measuredStepsSection } from './certified-steps.ts';
import { convictingSceneSection } from './convicting-scene.ts';
import { evidenceSections } from './evidence-sections.ts';
import { failedRulesSection } from './failed-rules.ts';
import { failuresSection, softwareFindingsSection } from './failure-parts.ts';
import { gainSection } from './gain-section.ts';
import { givesSteps } from './gives-steps.ts';
import { changedBuildSentence, identityList, systemWords } from './identity-text.ts';
import { runLinks } from './run-links.ts';
import { runbookSection } from './runbook/runbook-section.ts';

/** The page to attach to a change request: the answer, the system, the steps, the gain, and the evidence. Its links start at `folder`. */
export function certificatePage(certificate: Certificate, answer: Answer, folder: string): string {
  const { identity, candidate, today, counterexample, failedRules, scene } = certificate;
  const link = runLinks(folder);
  const title = `${answer.words}: ${identity === null ? '' : `${identity.name}, `}${today} → ${candidate}`;
  return htmlPage(
    { title, style: styleOf('certificate', 'explained') },
    markup`${wayBack('../..', 'Certificate')}
${header(certificate, answer)}
${identityList(certificate)}
${counterexample.length > 0 && markup`<h2>Counterexample</h2>${preformatted(counterexample)}`}
${failuresSection(certificate, link)}
${failedRulesSection(failedRules)}
${convictingSceneSection(scene)}
${softwareFindingsSection(certificate, link)}
${measuredStepsSection(certificate.measuredSteps ?? [])}
${givesSteps(certificate, answer) && stepsSection(certificate)}
${certificate.safety === 'safe' && gainSection(certificate, link)}
${evidenceSections(certificate, answer, link)}
${certificate.watchedOutages !== undefined && markup`<h2>Long outages</h2><p>${certificate.watchedOutages} Nodes that give up a quorum later than that are not noticed.</p>`}
${proofSection(certificate)}
${reproduceSection(certificate)}`,
  );
}

function header(certificate: Certificate, { verdict, words, reason }: Answer): Markup {
  const { identity, crashes, counterexample, contestedPicks } = certificate;
  const warnings = [
    identity?.hasChanged === true ? changedBuildSentence : null,
    counterexample.length > 0 ? null : crashes.loss,
    contestedPicks?.counts === null ? contestedPicks.sentence : null,
  ];
  const sentence = withShortNames(reason);
  return markup`<header class="verdict ${verdict}"><h1><strong>${words}</strong>${identity !== null && ` for ${systemWords(identity)}`}</h1>
<p class="reason">Reason: ${sentence}.</p>
${warnings.map((warning) => warning !== null && markup`<p><b>Warning:</b> ${warning}</p>`)}</header>`;
}

function stepsSection({ change, changeOver, performedChange = '' }: Certificate): Content {
  return markup`<h2>Making the change</h2>
<p>${changeOver} ${performedChange}</p>
${runbookSection(change)}`;
}

function proofSection({ proof, today, candidate, phases }: Certificate): Content {
  const letters =
    phases?.hasLeader === false
      ? 'L: promises that a proposer needs in phase 1. R: votes that it needs in phase 2. F: votes that it needs in a fast round, without phase 1.'
      : 'L: nodes needed by a new leader. R: nodes needed to decide through the leader. F: nodes needed to decide without the leader.';
  return markup`<h2>Proof and margins</h2>
<p>New: ${candidate}</p>${preformatted(proof.candidate)}
${today !== candidate && markup`<p>Today: ${today}</p>${preformatted(proof.today)}`}
<p class="faint">N: all nodes. ${letters}</p>`;
}

function reproduceSection({ command, trials, controls }: Certificate): Content {
  const commands = [...trials, ...controls].filter((one) => one.command !== '');
  const items = htmlList(commands.map((one) => markup`<code>${one.command}</code>`));
  return markup`<h2>Reproduce the tests</h2>
<p class="command"><code>${command}</code></p>
${items && markup`<details><summary>The command of each test</summary>${items}</details>`}`;
}

function preformatted(lines: readonly string[]): Markup {
  return markup`<pre class="scroll">${lines.join('\n')}</pre>`;
}
