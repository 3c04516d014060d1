/** The parts of a hunt's page about its findings and its runs that ended `unknown`, with their commands. */
import { existsSync } from 'node:fs';
import { dirname } from 'node:path';
import {
  type Content,
  commandBox,
  commandOn,
  counted,
  type Markup,
  markup,
  shownPath,
  wholeSentence,
  withShortNames,
} from '#foundation';
import { explainedList, failureWords } from '#harness/report';
import { runFiles } from '#harness/stored';
import { standingSentence } from '../finding-parts.ts';
import type { ReportedFailure, ReportedRun } from '../hunt-report.ts';
import { knownEntries, standingLabels } from '../hunt-text.ts';

/** Makes a link to the page of the run in a directory. Without a directory it returns the text. */
export type LinkTo = (run: string | null, text: string) => Content;

/** `heading`: that of the page, which the finding does not repeat. */
type Surroundings = Readonly<{ linkTo: LinkTo; hasBaseline: boolean; heading: string }>;

export function findingSection(failure: ReportedFailure, { linkTo, hasBaseline, heading }: Surroundings): Markup {
  const { sentence, count, explanations, alsoSeen, difference, exact, ticket } = failure;
  const [{ standing = 'new' }] = failure.violations;
  const evidence = standingSentence(failure);
  const title = [
    ...(hasBaseline || standing !== 'new' ? [standingLabels[standing]] : []),
    ...(ticket === undefined ? [] : [`${ticket}:`]),
    failureWords(failure).what,
  ].join(' ');
  return markup`<section class="finding">${title !== heading && markup`<p><b>${withShortNames(title)}</b></p>`}${wholeSentence(sentence, withShortNames(title))}
${evidence !== undefined && markup`<p>${evidence}</p>`}
${difference !== undefined && markup`<pre class="wrapped">${difference.lines.join('\n')}</pre><p>${linkTo(dirname(difference.page), 'Both builds side by side')}</p>`}
${explanations.map((explained, place) => [place > 0 && markup`<p>It also came in another way:</p>`, explainedList(explained, linkTo)])}
${exact !== undefined && markup`<p>It came back in ${linkTo(exact.directory, 'a simulated run')}. ${exact.tie} ${exact.onRealNodes ?? ''}</p>`}
${failure.onRealNodes !== undefined && markup`<p>The simulator has found it. ${failure.onRealNodes}</p>`}
${alsoSeen.map((other) => markup`<p>Also seen: ${other}</p>`)}
<p>${linkTo(failure.directory, `Run ${failure.run}`)} has the operations, the logs and the faults.${count > 1 && ` ${counted(count - 1, 'more run')} failed in this way.`}</p>
${findingCommands(failure)}</section>`;
}

export function unknownSection(run: ReportedRun, linkTo: LinkTo): Markup {
  const { sentence, count, directory } = run;
  return markup`<p>${linkTo(directory, `Run ${run.run}`)}${count > 1 && `, and ${count - 1} more like it`}: ${sentence}</p>${seededCommands(run)}`;
}

function findingCommands(failure: ReportedFailure): Content {
  const { replay, shrink, test, whyNoTest, whyWholeTest, explanations } = failure;
  const sceneTests = explanations
    .flatMap(({ directories: { result } }) => (result === null ? [] : runFiles(result).scene.test))
    .filter((path) => path !== test && existsSync(path));
  const entries = knownEntries(failure);
  return [
    commandBox('Reproduce:', replay),
    commandBox('Make it smaller:', shrink),
    test !== undefined &&
      commandBox('After a fix:', commandOn('retest', ((failure.exact ?? whyWholeTest) && failure.directory) ?? test)),
    test !== undefined && markup`<p class="faint">Commit that regression test to keep the bug from coming back.</p>`,
    test !== undefined && whyWholeTest !== undefined && markup`<p>It has the whole plan: ${whyWholeTest}</p>`,
    sceneTests.map((path) => commandBox('Regression test of the message schedule:', shownPath(path))),
    whyNoTest !== undefined && markup`<p>No regression test: ${whyNoTest}</p>`,
    entries.length > 0 && [
      entries.map((entry) => commandBox('Entry for "known":', entry)),
      markup`<p class="faint">To accept the bug for now, paste the entry under <code>known:</code> in your definition.</p>`,
    ],
    seededCommands(failure),
  ];
}

/** The files of the later runs are gone, so only these commands repeat them. */
function seededCommands({ reproduce, later }: ReportedRun): Content {
  if (reproduce === undefined && later.every((one) => one.reproduce === undefined)) return null;
  const others = later.map((one) => [
    markup`<p>Run ${one.run}: ${one.sentence}</p>`,
    commandBox('Reproduce:', one.reproduce),
  ]);
  return markup`<details><summary>Reproduce it from its seed, without its files</summary>${commandBox('Reproduce:', reproduce)}${others}</details>`;
}
