import { type Content, commandBox, counted, htmlList, type Markup, markup } from '#foundation';
import { failureWords, pageLink } from '#harness/report';
import { bugFacts, runsOfTally, stateWord } from './bug-words.ts';
import { bugCommand, latestTestPath } from './finding-commands.ts';
import { latestPage } from './latest-page.ts';
import { type Bug, isOpen } from './ledger/bug.ts';
import { pageOf } from './night-words.ts';

export const trendStyle = `.trend{display:inline-flex;gap:2px;align-items:flex-end;height:24px;print-color-adjust:exact}
.trend span{width:7px;min-height:2px;background:currentColor;opacity:.25}.trend .hit{opacity:1}`;

/** The ledger on the page of the nightly runs. Fixed bugs are folded. */
export function bugsSection(bugs: readonly Bug[], store: string): Content {
  if (bugs.length === 0) return null;
  const { open = [], fixed = [] } = Object.groupBy(bugs, (bug) => (isOpen(bug) ? 'open' : 'fixed'));
  const sections = (some: readonly Bug[]): Content => some.map((bug) => bugSection(bug, store));
  return markup`<section id="bugs"><h2>Bugs</h2>${sections(open)}
${fixed.length > 0 && markup`<details><summary>${counted(fixed.length, 'fixed bug')}</summary>${sections(fixed)}</details>`}</section>`;
}

function bugSection(bug: Bug, store: string): Markup {
  const { id, sighting } = bug;
  const page = latestPage([pageOf(sighting)], store);
  return markup`<section class="finding"><p><b>${id}, ${stateWord(bug)}: ${failureWords(sighting).what}</b></p>
<p>${bugFacts(bug)}</p>
${isOpen(bug) && htmlList(rates(bug))}
${trendLine(bug)}
<p>${page === null ? 'This store has no page of its last failing run.' : pageLink(`../${page}`, 'Its last failing run')}</p>
${isOpen(bug) && commandBox('Reproduce:', bugCommand(bug, latestTestPath(bug, store)))}</section>`;
}

/** The runs of the tests add up to the rate in `bugFacts`. Those of the regression test aim at the bug, so they stay apart. */
function rates({ tallies, test }: Bug): readonly Content[] {
  const ofTests = tallies.map((tally) => {
    const others = tally.passes > 0 && `, including ${tally.passes} that passed on other builds`;
    return markup`${tally.hits} of ${counted(runsOfTally(tally), 'run')} of this test${others}: <code>${tally.command}</code>`;
  });
  if (test === null || test.runs === 0) return ofTests;
  return [
    ...ofTests,
    `Its regression test is counted apart. It failed in ${test.failed} of ${counted(test.runs, 'run')} on builds with the bug.`,
  ];
}

function trendLine({ trend }: Bug): Markup {
  const most = Math.max(1, ...trend);
  const bars = trend.map(
    (hits) => markup`<span class="${hits > 0 ? 'hit' : ''}" style="height:${Math.round((100 * hits) / most)}%"></span>`,
  );
  return markup`<p class="faint"><span class="trend" aria-hidden="true">${bars}</span> Commands that showed it in each nightly run, including retries, the latest last: ${trend.join(', ')}.</p>`;
}
