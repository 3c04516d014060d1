/** The sections that show two runs side by side: a failing and a passing one, or two builds. */
import { type Content, counted, type Markup, markup, withShortNames } from '#foundation';
import { type BuildsCompared, shownDifferenceLines } from '../builds-compared.ts';
import { differingRows } from '../messages/differing-rows.ts';
import type { TwinRow, Twins } from '../messages/twins.ts';

export function twinsSection(twins: Twins): Markup {
  return markup`<h2 id="twins">The failing run beside a passing run</h2>
<p>The runs differ only in the trigger, and do the same until ${(twins.partedMs / 1000).toFixed(2)} s. ${twins.difference}</p>
${sideBySide(twins, ['This run, which fails', 'The run that passes'])}`;
}

export function buildsSection({ difference, sides }: BuildsCompared): Markup {
  return markup`<h2 id="builds">Your change beside the baseline</h2>
<pre class="wrapped">${shownDifferenceLines(difference).join('\n')}</pre>
${sides !== null && markup`<p>Both builds have the same plan and seed.</p>${sideBySide(sides, ['Your change', 'The baseline'])}`}`;
}

function sideBySide({ shared, failing, passing }: Twins, [left, right]: readonly [string, string]): Markup {
  const column = (heading: string, rows: readonly TwinRow[], others: readonly TwinRow[]): Markup =>
    markup`<div><h3>${heading}</h3>${table(rows, differingRows(rows, others))}</div>`;
  return markup`<div class="twins">${column(left, failing, passing)}${column(right, passing, failing)}
<p><label><input type="checkbox"> Show all rows.</label> <span class="faint">Times are in seconds. Red rows are part of the violation. A log line or a call to the disk is bold if the other run has none of its kind.</span></p>
${shared.length > 0 && markup`<details><summary>What both runs did just before</summary>${table(shared, new Set(shared))}</details>`}</div>`;
}

/** The rows that are not `open` are folded, and a gap counts them. */
function table(rows: readonly TwinRow[], open: ReadonlySet<TwinRow>): Markup {
  const note = (className: string, count: number, words: string): Content =>
    count > 0 &&
    markup`<tr class="${className} faint"><td></td><td colspan="2">… ${counted(count, 'row')}${words}</td></tr>`;
  const lines: Content[] = [];
  let gap = 0;
  for (const row of rows) {
    const { skipped = 0 } = row;
    lines.push(note('left-out', skipped, ' left out'), open.has(row) && note('gap', gap + skipped, ''));
    lines.push(tableRow(row, open.has(row)));
    gap = open.has(row) ? 0 : gap + skipped + 1;
  }
  const nothing = rows.length === 0 && markup`<tr class="faint"><td>Nothing happens in this time.</td></tr>`;
  return markup`<table><tbody>${lines}${note('gap', gap, '')}${nothing}</tbody></table>`;
}

function tableRow({ atMs, kind, lane, to, text, fate, isBlamed, isOwn }: TwinRow, isOpen: boolean): Markup {
  const classes = [kind, isBlamed && 'blamed', isOwn && 'own', !isOpen && 'folded'].filter(Boolean).join(' ');
  const start =
    lane === null ? markup`<td colspan="2">` : markup`<td>${lane}${to !== undefined && ` → ${to}`}</td><td>`;
  return markup`<tr class="${classes}"><td>${(atMs / 1000).toFixed(4)}</td>${start}${kind === 'log' ? withShortNames(text) : text}${fate !== undefined && markup` <span class="fault">[${fate}]</span>`}</td></tr>`;
}
