import { type Content, htmlList, markup } from '#foundation';
import { stagedText, testedRulesSentence } from '../rules/rules-text.ts';
import { accountParts } from './account-parts.ts';
import type { Answer, Certificate, Trial } from './certificate.ts';
import { pageTable } from './page-table.ts';
import type { RunLink } from './run-links.ts';

const rareFraction = 0.05;

/** The tests behind the answer. Only the account says how much was tested, because each run knows only its own part. */
export function evidenceSections(certificate: Certificate, { verdict }: Answer, link: RunLink): Content {
  const { tested, untested } = accountParts(certificate.account, '');
  // A failure may have broken a promise that other runs have kept.
  const kept = verdict === 'invalid' ? [] : [...tested.items, ...furtherEvidence(certificate)];
  return markup`${kept.length > 0 && markup`<h2>${tested.label}</h2>${htmlList(kept)}`}
${verdict !== 'invalid' && rulesTable(certificate)}
${untested.items.length > 0 && markup`<h2>${untested.label}</h2>${htmlList(untested.items)}`}
${runsSection(certificate, link)}
${controlsSection(certificate, link)}
${pathsSection(certificate, link)}`;
}

function furtherEvidence({ rules, contestedPicks, mixedScenes }: Certificate): readonly string[] {
  return [
    ...(rules.some(({ notTested }) => notTested === null) ? [testedRulesSentence(rules)] : []),
    ...(contestedPicks?.counts ? [contestedPicks.sentence] : []),
    ...(mixedScenes === undefined ? [] : [mixedScenes]),
  ];
}

function rulesTable({ rules }: Certificate): Content {
  if (!rules.some(({ notTested }) => notTested === null)) return null;
  const rows = rules
    .filter(({ applies }) => applies)
    .map((rule) => [
      markup`${rule.words} (<code>${rule.id}</code>)`,
      rule.notTested === null ? stagedText(rule) : markup`<strong>none:</strong> ${rule.notTested}`,
    ]);
  return markup`<details><summary>The message schedules of each rule of Paxos</summary>
<p>A message schedule counts if the situation of the rule was seen on your nodes, and a successful read followed.</p>
${pageTable(['Rule', 'Message schedules'], rows)}</details>`;
}

function runsSection({ trials, nodes, denseHunt }: Certificate, link: RunLink): Content {
  if (trials.length === 0) return markup`<h2>Runs</h2><p>${nodes}</p>`;
  const alike = Map.groupBy(trials, (one) => JSON.stringify([one.what, one.verdict, noteOn(one)]));
  const rows = [...alike.values()].flatMap(([first, ...others]) => {
    if (first === undefined) return [];
    const directories = [first, ...others].flatMap(({ directory }) => directory ?? []);
    return [[first.what, first.verdict, numbered(directories, link), noteOn(first)]];
  });
  return markup`<h2>Runs</h2>
${pageTable(['Test', 'Result', 'Runs', ''], rows)}
${denseHunt !== null && markup`<p class="faint">${denseHunt.lines.join(' ')}</p>`}`;
}

/** The sentence of a valid run counts its own promises, which would contradict the account. */
function noteOn({ verdict, sentence }: Trial): string {
  return verdict === 'valid' ? '' : sentence;
}

function controlsSection({ controls, controlsIntro }: Certificate, link: RunLink): Content {
  if (controls.length === 0) return null;
  const rows = controls.map(({ what, seeds, convicted, sentence = '', directories = [] }) => {
    const isRare = convicted > 0 && convicted < seeds * rareFraction;
    const detected = `${convicted} of ${seeds}${isRare ? ': rarely, so longer tests would help' : ''}`;
    return [what, seeds === 0 ? 'not tried' : detected, numbered(directories, link), convicted > 0 ? '' : sentence];
  });
  const others = controls.flatMap(({ what, otherFailure }) =>
    otherFailure === undefined
      ? []
      : `Another run of ${what} failed: ${otherFailure}. It does not count against your quorums, because its own were unsafe.`,
  );
  return markup`<h2>Would these tests detect a bug?</h2>
<p>${controlsIntro}</p>
${pageTable(['Deliberate bug', 'Detected', 'Runs', ''], rows)}
${htmlList(others)}`;
}

function pathsSection({ paths, clusters }: Certificate, link: RunLink): Content {
  if (paths.length + clusters.length === 0) return null;
  const results = paths.map(({ path, outcome, sentence }) => markup`<strong>${path}: ${outcome}.</strong> ${sentence}`);
  const runs = (['candidate', 'today'] as const).map((wanted) => {
    const own = clusters.filter(({ setting }) => setting === wanted).map(({ directory }) => directory);
    const name = wanted === 'today' ? "today's" : 'the new';
    return own.length > 0 && markup`<p class="faint">Clusters with ${name} quorums: ${numbered(own, link)}</p>`;
  });
  return markup`<h2>Do the nodes use these quorums?</h2>
<p>The nodes have to make progress while they have the quorums for it, and none without a quorum.</p>
${htmlList(results)}
${runs}`;
}

function numbered(directories: readonly string[], link: RunLink): Content {
  if (directories.length === 0) return '';
  return markup`<span class="runs">${directories.map((directory, place) => link(directory, `run ${place + 1}`))}</span>`;
}
