import {
  type Content,
  htmlList,
  htmlPage,
  htmlRow,
  htmlTable,
  type Markup,
  markup,
  styleOf,
  withShortNames,
} from '#foundation';
import { traitsOf } from '#harness/plan';
import { zonesText } from '#quorums/report';
import { stagedText, testedRulesSentence } from '../rules/rules-text.ts';
import { accountParts } from './account-parts.ts';
import { type AnswerTime, inMs } from './answer-time.ts';
import type { Answer, Certificate } from './certificate.ts';
import { convictingSceneSection } from './convicting-scene.ts';
import { crashesTable } from './crashes-text.ts';
import { failedRulesSection } from './failed-rules.ts';
import { failuresSection, softwareFindingsSection } from './failure-parts.ts';
import { failuresIn } from './failures.ts';
import { gainsAndLosses } from './gains-and-losses.ts';
import { gainsSvg } from './gains-svg.ts';
import { runbookSection } from './runbook/runbook-text.ts';

type Cell = string | number;

const rareFraction = 0.05;

/** The self-contained page to attach to a change request. */
export function certificatePage(certificate: Certificate, { verdict, words, reason }: Answer): string {
  const { candidate, today, startedAt, nodes, trials, controls, changeOver, command } = certificate;
  const { proof, counterexample, contestedPicks, crashes, addedSettings } = certificate;
  const [failed] = failuresIn(trials);
  return htmlPage(
    { title: `${today} → ${candidate}`, style: styleOf('certificate', 'explained') },
    markup`<header class="verdict ${verdict}"><h1><strong>${words}:</strong> ${withShortNames(reason)}.</h1>
${crashes.loss === null || counterexample.length > 0 ? '' : markup`<p><strong>${crashes.loss}</strong></p>`}
${contestedPicks === null ? '' : markup`<p>${contestedPicks.sentence}</p>`}
<p class="faint">Change of the quorums from ${today} to ${candidate}, examined on ${startedAt.slice(0, 10)}</p></header>
${counterexample.length === 0 ? '' : markup`<h2>Counterexample</h2>${preformatted(counterexample)}`}
${failuresSection(certificate)}
${failedRulesSection(certificate.failedRules)}
${convictingSceneSection(certificate.scene)}
${failed === undefined ? '' : markup`<h2>Reproduce the violation</h2><p class="command"><code>${failed.command}</code></p>`}
${runbookSection(certificate.change)}
${softwareFindingsSection(certificate)}
${comparisonSection(certificate)}
${accountSections(certificate, verdict)}
${rulesSection(certificate)}
${zonesSection(certificate)}
<h2>Making the change</h2>
<p>${changeOver} ${certificate.performedChange ?? ''} ${certificate.mixedScenes ?? ''}</p>
${measuredSection(certificate)}
${throughputSection(certificate)}
<h2>Proof and margins</h2>
<p>New: ${candidate}</p>${preformatted(proof.candidate)}
<p>Today: ${today}</p>${preformatted(proof.today)}
${pathsSection(certificate)}
<h2>Tests performed</h2>
<p>${nodes}${addedSettings.length > 0 && trials.length > 0 && ` They had the settings ${addedSettings.join(' and ')}.`}</p>
${table([['Test', 'Result', '', 'Run'], ...trials.map(({ what, verdict: result, sentence, directory = '' }) => [what, result, sentence, directory])], 'None.')}
${tightEvents(certificate)}
${huntSection(certificate)}
${controlsSection(certificate)}
<h2>Reproduce the tests</h2>
<p class="command"><code>${command}</code></p>
${list([...trials, ...controls].map((one) => one.command))}`,
  );
}

/** Both settings side by side; the better value of each row is named. */
function comparisonSection({ comparison, crashes, candidate, today, measured, phases }: Certificate): Content {
  // The crashes have a table of their own, with the measurements.
  const others = comparison.rows.filter(({ parts, isShown }) => isShown && parts?.what !== 'crashes survived');
  const rows = others.map(({ name, texts, better }): readonly Cell[] => [
    name,
    ...texts,
    better === 'A' ? 'today' : better === 'B' ? 'new' : '',
  ]);
  const inShort = [
    ...gainsAndLosses(comparison.a.price, comparison.b.price, crashes),
    ...measuredSentences({ measured, today, candidate }),
  ];
  return markup`<h2>What you gain and lose</h2>
${phases === null ? '' : markup`<p>${phases.sentences.join(' ')}</p>`}
${gainsSvg(comparison, crashes)}
${htmlList(inShort)}
${table(crashesTable(crashes), '')}
<p class="faint">Promised: calculated from the quorums. Measured: nodes of a healthy cluster were killed at once. The next table is calculated.</p>
${table([['', `Today: ${today}`, `New: ${candidate}`, 'Better'], ...rows], '')}
${pathNotes(comparison.b.price, phases?.hasLeader ?? true).map((note) => markup`<p class="faint">${note}</p>`)}`;
}

/** Explains the table for readers who do not know the protocol. */
function pathNotes(
  { paths, circumstances, collisionProbability }: Certificate['comparison']['b']['price'],
  hasLeader: boolean,
): readonly string[] {
  const delays = (path: 'fast' | 'classic' | 'collisionRecovery'): number => paths[path]?.costs.delays.elsewhere ?? 0;
  return [
    hasLeader
      ? 'N: all nodes. L: nodes needed by a new leader. R: nodes needed to decide through the leader. F: nodes needed to decide without the leader.'
      : 'N: all nodes. L: promises that a proposer needs in phase 1. R: votes that it needs in phase 2. F: votes that it needs in a fast round, without phase 1.',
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

/** A failure may have broken a promise that other runs have kept. */
function accountSections({ account }: Certificate, verdict: Answer['verdict']): Content {
  const { tested, untested } = accountParts(account, '');
  return (verdict === 'invalid' ? [untested] : [tested, untested]).map(
    ({ label, items }) => items.length > 0 && markup`<h2>${label}</h2>${htmlList(items)}`,
  );
}

function rulesSection({ rules }: Certificate): Content {
  if (rules.length === 0) return null;
  const rows = rules.map((rule) =>
    htmlRow([
      rule.words,
      rule.notTested === null ? stagedText(rule) : markup`<strong>none:</strong> ${rule.notTested}`,
    ]),
  );
  return markup`<h2>Which rules of Paxos were tested?</h2>
<p>${testedRulesSentence(rules)} A scene counts if the situation of the rule was seen on your nodes, and a successful read followed.</p>
<div class="scroll">${htmlTable(['Rule', 'Scenes'], rows)}</div>`;
}

function pathsSection({ paths }: Certificate): Content {
  if (paths.length === 0) return null;
  return markup`<h2>Do the nodes use these quorums?</h2>
<p>The nodes have to make progress while they have the quorums for it, and none without a quorum. Each result holds for the crashes beside it.</p>
${table([['Path', 'Result', ''], ...paths.map(({ path, outcome, sentence }) => [path, outcome, sentence])], '')}`;
}

function huntSection({ denseHunt }: Certificate): Content {
  if (denseHunt === null) return null;
  return markup`<h2>Hunt with overlapping faults</h2>
<p>Overlapping faults at events of the nodes, with the new quorums.</p>
${htmlList(denseHunt.lines)}`;
}

function controlsSection({ controls, controlsIntro }: Certificate): Content {
  const rows = controls.map(({ what, seeds, convicted, sentence = '' }) => {
    const isRare = convicted > 0 && convicted < seeds * rareFraction;
    return [what, `${convicted} of ${seeds} clusters${isRare ? ': rarely, so longer tests would help' : ''}`, sentence];
  });
  const others = controls.flatMap(({ what, otherFailure }) =>
    otherFailure === undefined
      ? []
      : `Another run of ${what} failed: ${otherFailure}. It does not count against your quorums, because its own were unsafe.`,
  );
  return markup`<h2>Would these tests detect a bug?</h2>
<p>${controlsIntro}</p>
${table([['Deliberate bug', 'Detected in', ''], ...rows], 'Not tried.')}
${htmlList(others)}`;
}

function zonesSection({ zones }: Certificate): Content {
  if (zones === null) return null;
  const [, heading = '', ...lines] = zonesText(zones);
  return markup`<h2>${heading}</h2>${preformatted(lines.map((line) => line.slice(2)))}`;
}

function measuredSection({ measured, delaysFrom, environment }: Certificate): Content {
  if (measured.length === 0) return null;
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
  return markup`<h2>Answer times</h2>
<p>Median answer time of one client at a time on ${environment !== null && traitsOf(environment).isVirtual ? 'simulated nodes, in virtual time' : 'this machine'}, alternating between the settings, with all nodes up.
${delaysFrom === null ? 'With --latency, the nodes get your delays, and the times are predicted.' : `Messages had your network delays, as described in ${delaysFrom}. The prediction counts only these delays. It agrees if it differs by at most 20 %.`}</p>
${table([['Quorums', 'Path', 'Predicted', 'Measured', 'All runs', 'Ratio', 'Why they differ'], ...rows], '')}`;
}

function throughputSection({ measured }: Certificate): Content {
  if (measured.length === 0) return null;
  const rows = measured.map(({ setting, path, runs, writesPerSecond: { median, least, most } }): readonly Cell[] => [
    setting,
    `${path} path`,
    Math.round(median),
    runs === 1 ? '-' : `${Math.round(least)} to ${Math.round(most)}`,
  ]);
  return markup`<h2>Throughput</h2>
<p>The same clusters with many concurrent clients, spread over the nodes. Clients near a quorum write more often than the median one. On the fast path their writes may collide.</p>
${table([['Quorums', 'Path', 'Writes per second', 'All runs'], ...rows], '')}`;
}

function tightEvents({ trials }: Certificate): Content {
  const counts = trials.flatMap(({ tight }) => tight ?? []);
  if (counts.length === 0) return null;
  const total = (kind: 'classic' | 'fast'): number => counts.reduce((sum, count) => sum + count[kind], 0);
  return markup`<p>Tight events: ${total('classic')} on the classic path, ${total('fast')} on the fast path. In each, a minimal quorum decided, and a new leader had to recover that decision from a minimal quorum. Wrong quorums lose writes there.</p>`;
}

function preformatted(lines: readonly string[]): Markup {
  return markup`<pre class="scroll">${lines.join('\n')}</pre>`;
}

/** Leaves out empty columns. `otherwise`: the text if there are no rows. */
function table([head = [], ...rows]: readonly (readonly Cell[])[], otherwise: string): Markup {
  if (rows.length === 0) return markup`<p>${otherwise}</p>`;
  const isUsed = head.map((_, column) => rows.some((row) => row[column] !== '' && row[column] !== '-'));
  const used = (row: readonly Cell[]): readonly Cell[] => row.filter((_, column) => isUsed[column]);
  const body = rows.map((row) => htmlRow(used(row)));
  return markup`<div class="scroll">${htmlTable(used(head), body)}</div>`;
}

function list(commands: readonly string[]): Content {
  const items = htmlList(commands.map((command) => markup`<code>${command}</code>`));
  return items && markup`<details><summary>The command of each test</summary>${items}</details>`;
}

/** Describes the measured effect of the change on the path that writes take in each setting. Empty unless both were measured. */
function measuredSentences({
  measured,
  today,
  candidate,
}: Pick<Certificate, 'measured' | 'today' | 'candidate'>): readonly string[] {
  const [old, next] = [today, candidate].map((name) => {
    const paths = measured.filter(({ setting }) => setting === name);
    return paths.find(({ path }) => path === 'fast') ?? paths[0];
  });
  if (old === undefined || next === undefined) return [];
  return [
    `Measured with one client: a write takes ${next.medianMs.toFixed(1)} ms on the new ${next.path} path, and ${old.medianMs.toFixed(1)} ms on today's ${old.path} path.`,
    `Measured under load: ${Math.round(next.writesPerSecond.median)} writes per second, and ${Math.round(old.writesPerSecond.median)} today. ${throughputChange(old, next)}`,
  ];
}

function throughputChange({ writesPerSecond: old, runs }: AnswerTime, { writesPerSecond: next }: AnswerTime): string {
  if (runs < 2) return 'One run is not enough to tell a difference from noise.';
  if (next.most < old.least) return 'The new quorums were slower in every run.';
  return next.least > old.most
    ? 'The new quorums were faster in every run.'
    : 'The runs overlap, so this may be noise.';
}
