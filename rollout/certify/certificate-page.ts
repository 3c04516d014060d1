import { escapedXml } from '#foundation';
import { traitsOf } from '#harness/plan';
import { htmlPage } from '#harness/report';
import { zonesText } from '#quorums/report';
import type { Answer, Certificate } from './certificate.ts';
import { gainsAndLosses } from './gains-and-losses.ts';
import { gainsSvg } from './gains-svg.ts';
import { measuredSentences } from './measured-sentences.ts';

type Cell = string | number;

const rareFraction = 0.05;

/** The self-contained page to attach to a change request. */
export function certificatePage(certificate: Certificate, { verdict, words, reason }: Answer): string {
  const { candidate, today, startedAt, nodes, trials, controls, changeOver, notCovered, command } = certificate;
  const { proof, counterexample, contestedPicks } = certificate;
  const title = `${today} → ${candidate}`;
  return htmlPage(title, [
    `<header class="verdict ${verdict}"><h1><strong>${words}:</strong> ${escapedXml(reason)}.</h1>
${contestedPicks === null ? '' : `<p>${escapedXml(contestedPicks.sentence)}</p>`}
<p class="faint">Change of the quorums from ${escapedXml(today)} to ${escapedXml(candidate)}, examined on ${escapedXml(startedAt.slice(0, 10))}</p></header>
${counterexample.length === 0 ? '' : `<h2>Counterexample</h2>${preformatted(counterexample)}`}
${comparisonSection(certificate)}
${missingSection(certificate)}
${zonesSection(certificate)}
<h2>Making the change</h2>
<p>${escapedXml(changeOver)}</p>
${measuredSection(certificate)}
${throughputSection(certificate)}
<h2>Proof and margins</h2>
<p>New: ${escapedXml(candidate)}</p>${preformatted(proof.candidate)}
<p>Today: ${escapedXml(today)}</p>${preformatted(proof.today)}
${pathsSection(certificate)}
<h2>Tests performed</h2>
<p>${escapedXml(nodes)}</p>
${table([['Test', 'Result', '', 'Run'], ...trials.map(({ what, verdict: result, sentence, directory = '' }) => [what, result, sentence, directory])], 'None.')}
${tightEvents(certificate)}
${controlsSection(certificate)}
<h2>Not covered</h2>
<ul>${notCovered.map((sentence) => `<li>${escapedXml(sentence)}</li>`).join('')}</ul>
<h2>Repeat it</h2>
<p class="command"><code>${escapedXml(command)}</code></p>
${list([...trials, ...controls].map((one) => one.command))}`,
  ]);
}

/** Both settings side by side; the better value of each row is named. */
function comparisonSection({ comparison, candidate, today, measured }: Certificate): string {
  const rows = comparison.rows.map(({ name, texts, better }): readonly Cell[] => [
    name,
    ...texts,
    better === 'A' ? 'today' : better === 'B' ? 'new' : '',
  ]);
  const inShort = [
    ...gainsAndLosses(comparison.a.price, comparison.b.price),
    ...measuredSentences({ measured, today, candidate }),
  ];
  return `<h2>What you gain and lose</h2>
${gainsSvg(comparison)}
<ul>${inShort.map((sentence) => `<li>${escapedXml(sentence)}</li>`).join('')}</ul>
${table([['', `Today: ${today}`, `New: ${candidate}`, 'Better'], ...rows], '')}
${pathNotes(comparison.b.price)
  .map((note) => `<p class="faint">${escapedXml(note)}</p>`)
  .join('\n')}`;
}

/** Explains the table for readers who do not know the protocol. */
function pathNotes({
  paths,
  circumstances,
  collisionProbability,
}: Certificate['comparison']['b']['price']): readonly string[] {
  const delays = (path: 'fast' | 'classic' | 'collisionRecovery'): number => paths[path]?.costs.delays.elsewhere ?? 0;
  return [
    'N: all nodes. L: nodes needed by a new leader. R: nodes needed to decide through the leader. F: nodes needed to decide without the leader.',
    `The classic path answers after ${delays('classic')} message delays${paths.fast === null ? '' : `, the fast path after ${delays('fast')}`}.`,
    ...(collisionProbability === null || paths.collisionRecovery === null
      ? []
      : [
          `If two clients write at the same moment, their proposals may collide. Then the answer takes ${delays('collisionRecovery')}.`,
        ]),
    `Enough nodes up: if each node is down ${circumstances.failure * 100} % of the time, independently of the others.`,
    paths.classic?.latency === null
      ? 'Waiting: average time until enough nodes have answered once, in mean reply times of a node.'
      : "Median ms: until the client's node knows the result, counting only message delays.",
  ];
}

function missingSection({ missing }: Certificate): string {
  if (missing.length < 2) return ''; // the answer has the first
  return `<h2>Missing evidence</h2>
<ul>${missing.map((sentence) => `<li>${escapedXml(sentence)}.</li>`).join('')}</ul>`;
}

function pathsSection({ paths }: Certificate): string {
  if (paths.length === 0) return '';
  return `<h2>Do the nodes use these quorums?</h2>
<p>Each path has to make progress with as many crashes as it should survive, and none with one more.</p>
${table([['Path', 'Result', ''], ...paths.map(({ path, outcome, sentence }) => [path, outcome, sentence])], '')}`;
}

function controlsSection({ controls, controlsIntro }: Certificate): string {
  const rows = controls.map(({ what, seeds, convicted, sentence = '' }) => {
    const isRare = convicted > 0 && convicted < seeds * rareFraction;
    return [what, `${convicted} of ${seeds} clusters${isRare ? ': rarely, so longer tests would help' : ''}`, sentence];
  });
  return `<h2>Would these tests detect a bug?</h2>
<p>${controlsIntro}</p>
${table([['Deliberate bug', 'Detected in', ''], ...rows], 'Not tried.')}`;
}

function zonesSection({ zones, comparison }: Certificate): string {
  if (zones === null) return '';
  const paths = (['fast', 'classic', 'leaderChange', 'collisionRecovery'] as const).filter(
    (path) => comparison.b.price.paths[path] !== null,
  );
  const [, heading = '', ...lines] = zonesText(zones, paths);
  return `<h2>${escapedXml(heading)}</h2>${preformatted(lines.map((line) => line.slice(2)))}`;
}

function measuredSection({ measured, delaysFrom, environment }: Certificate): string {
  if (measured.length === 0) return '';
  const rows = measured.map((time): readonly Cell[] => [
    time.setting,
    `${time.path} path`,
    time.predictedMs === null ? '-' : inMs(time.predictedMs),
    inMs(time.medianMs),
    time.runs === 1 ? '-' : `${time.leastMs.toFixed(1)} to ${inMs(time.mostMs)}`,
    time.predictedMs === null
      ? '-'
      : `${(time.medianMs / time.predictedMs).toFixed(2)}${time.agrees === true ? ': agrees' : ''}`,
    time.reason ?? '',
  ]);
  return `<h2>Answer times</h2>
<p>Median answer time of one client at a time on ${environment !== null && traitsOf(environment).isVirtual ? 'simulated nodes, in virtual time' : 'this machine'}, alternating between the settings, with all nodes up.
${delaysFrom === null ? 'With --latency, the nodes get your delays, and the times are predicted.' : `Messages had your network delays, as described in ${escapedXml(delaysFrom)}. The prediction counts only these delays. It agrees if it differs by at most 20 %.`}</p>
${table([['Setting', 'Path', 'Predicted', 'Measured', 'All runs', 'Ratio', 'Why they differ'], ...rows], '')}`;
}

function throughputSection({ measured }: Certificate): string {
  if (measured.length === 0) return '';
  const rows = measured.map(({ setting, path, runs, writesPerSecond: { median, least, most } }): readonly Cell[] => [
    setting,
    `${path} path`,
    Math.round(median),
    runs === 1 ? '-' : `${Math.round(least)} to ${Math.round(most)}`,
  ]);
  return `<h2>Throughput</h2>
<p>The same clusters with many concurrent clients, spread over the nodes. Clients near a quorum write more often than the median one. On the fast path their writes may collide.</p>
${table([['Setting', 'Path', 'Writes per second', 'All runs'], ...rows], '')}`;
}

function tightEvents({ trials }: Certificate): string {
  const counts = trials.flatMap(({ tight }) => tight ?? []);
  if (counts.length === 0) return '';
  const total = (kind: 'classic' | 'fast'): number => counts.reduce((sum, count) => sum + count[kind], 0);
  return `<p>Tight events: ${total('classic')} on the classic path, ${total('fast')} on the fast path. In each, a minimal quorum decided, and a new leader had to recover that decision from a minimal quorum. Wrong quorums lose writes there.</p>`;
}

function preformatted(lines: readonly string[]): string {
  return `<pre class="scroll">${lines.map(escapedXml).join('\n')}</pre>`;
}

function inMs(value: number): string {
  return `${value.toFixed(1)} ms`;
}

/** Leaves out empty columns. `otherwise`: the text if there are no rows. */
function table([head = [], ...rows]: readonly (readonly Cell[])[], otherwise: string): string {
  if (rows.length === 0) return `<p>${escapedXml(otherwise)}</p>`;
  const isUsed = head.map((_, column) => rows.some((row) => row[column] !== '' && row[column] !== '-'));
  const cells = (row: readonly Cell[], tag: 'td' | 'th'): string =>
    `<tr>${row.map((cell, column) => (isUsed[column] === true ? `<${tag}>${escapedXml(String(cell))}</${tag}>` : '')).join('')}</tr>`;
  return `<div class="scroll"><table><thead>${cells(head, 'th')}</thead><tbody>${rows.map((row) => cells(row, 'td')).join('')}</tbody></table></div>`;
}

function list(commands: readonly string[]): string {
  if (commands.length === 0) return '';
  const items = commands.map((command) => `<li><code>${escapedXml(command)}</code></li>`);
  return `<details><summary>The command of each test</summary><ul>${items.join('')}</ul></details>`;
}
