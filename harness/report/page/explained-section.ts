import { type Content, counted, type Markup, markup } from '#foundation';
import { type BuildsCompared, shownDifferenceLines } from '../builds-compared.ts';
import { type Explained, explainedParts } from '../explained.ts';
import type { TwinRow, Twins } from '../messages/twins.ts';
import { sceneFigure } from '../scene/scene-svg.ts';

/** `linkTo` makes a link to the page of a run, or nothing if that is this page or is gone. */
export function explainedList(explained: Explained, linkTo: (directory: string, text: string) => Content): Markup {
  const { failingTwin, passingTwin, result } = explained.directories;
  const named = [
    [
      failingTwin,
      passingTwin === null ? 'The failing run, with its messages' : 'The failing run beside its passing twin',
    ],
    [passingTwin, 'The passing twin'],
    [result === failingTwin ? null : result, 'The short run in a fresh cluster'],
  ] as const;
  const links = named.flatMap(([directory, text]) => {
    const link = directory === null ? null : linkTo(directory, text);
    return link === null ? [] : [markup`<dd>${link}</dd>`];
  });
  const parts = explainedParts(explained).map(
    ({ label, lines }) => markup`<dt>${label}</dt>${lines.map((line) => markup`<dd>${line}</dd>`)}`,
  );
  return markup`<dl class="explained">${parts}${links.length > 0 && markup`<dt>Runs</dt>${links}`}</dl>${explained.scene !== undefined && sceneFigure(explained.scene.shown)}`;
}

export function twinsSection(twins: Twins): Markup {
  return markup`<h2 id="twins">The failing run beside its passing twin</h2>
<p>Both runs are the same until ${seconds(twins.partedMs)} s, and then differ only in the trigger. ${twins.difference} A log line or a call to the disk is bold if the other twin has none of its kind from then on. The rows of the violation are red.</p>
${sideBySide(twins, ['This run, which fails', 'The twin, which passes'])}`;
}

export function buildsSection({ difference, sides }: BuildsCompared): Markup {
  return markup`<h2 id="builds">Your change beside the baseline</h2>
<pre class="wrapped">${shownDifferenceLines(difference).join('\n')}</pre>
${
  sides !== null &&
  markup`<p>Both builds have the same plan and seed. A log line or a call to the disk is bold if the other build has none of its kind from then on.</p>
${sideBySide(sides, ['Your change', 'The baseline'])}`
}`;
}

function sideBySide({ shared, failing, passing }: Twins, [left, right]: readonly [string, string]): Markup {
  const table = (rows: readonly TwinRow[]): Markup => markup`<table><tbody>${rows.map(twinRow)}</tbody></table>`;
  const column = (heading: string, rows: readonly TwinRow[]): Markup =>
    markup`<div><h3>${heading}</h3>${table(rows)}</div>`;
  return markup`<h3>Both runs, just before they part</h3>
<div class="twins"><div class="shared"><div>${table(shared)}</div></div>
${column(left, failing)}${column(right, passing)}</div>`;
}

function twinRow({ atMs, kind, lane, to, text, fate, isBlamed, isOwn, skipped }: TwinRow): Markup {
  const classes = [kind, ...(isBlamed === true ? ['blamed'] : []), ...(isOwn === true ? ['own'] : [])].join(' ');
  return markup`${skipped !== undefined && markup`<tr><td colspan="3" class="faint">${counted(skipped, 'row')} left out</td></tr>`}<tr class="${classes}"><td>${seconds(atMs)}</td><td>${lane}${to !== undefined && ` → ${to}`}</td><td>${text}${fate !== undefined && ` [${fate}]`}</td></tr>`;
}

function seconds(ms: number): string {
  return (ms / 1000).toFixed(4);
}
