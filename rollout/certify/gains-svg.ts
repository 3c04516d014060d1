import { type Content, type Markup, markup } from '#foundation';
import type { Comparison } from '#quorums/report';
import { type CrashFigure, figureNames, figureWords } from '../measure/crash-figures.ts';
import { bestKnown, type ComparedCrashes } from './crashes-text.ts';

type Row = Comparison['rows'][number];
type Panel = Readonly<{ title: string; hint: string; rows: readonly Row[]; isCount: boolean }>;

const layout = { width: 380, top: 48, row: 62, barX: 48, barWidth: 200, barHeight: 13 } as const;

/** Pictures of what a change gains and loses: for each path, a bar for today above a bar for the new quorums. Pure. */
export function gainsSvg({ rows, a, b }: Comparison, crashes: ComparedCrashes): Markup {
  const rowsOf = (measure: string): readonly Row[] =>
    rows.flatMap((row) => (row.isShown && row.parts?.what === measure ? { ...row, name: row.parts.path } : []));
  const panels: readonly Panel[] = [
    { title: 'Crashes survived', hint: 'more is better', rows: crashRows(crashes), isCount: true },
    { title: 'Median time in ms', hint: 'less is better', rows: rowsOf('median ms'), isCount: false },
    {
      title: 'Waiting for a quorum',
      hint: 'in reply times of a node; less is better',
      rows: rowsOf('waiting'),
      isCount: false,
    },
    { title: 'Message delays', hint: 'fewer is better', rows: writeDelays(a, b), isCount: true },
  ];
  const pictures = panels.filter((panel) => panel.rows.length > 0).map(panelSvg);
  return markup`<div class="gains">${pictures}</div>`;
}

function crashRows({ today, candidate }: ComparedCrashes): readonly Row[] {
  const textOf = (figure: CrashFigure | undefined): string =>
    figure === undefined ? '-' : `${bestKnown(figure)}, ${figure.measured === null ? 'calculated' : 'measured'}`;
  return figureNames(today, candidate).map((name): Row => {
    const [a = null, b = null] = [today[name], candidate[name]].map((figure) => figure && bestKnown(figure));
    const better = a === null || b === null ? null : ((['A', 'same', 'B'] as const)[Math.sign(b - a) + 1] ?? null);
    return {
      name: figureWords[name],
      a,
      b,
      texts: [textOf(today[name]), textOf(candidate[name])],
      better,
      isShown: true,
    };
  });
}

/** The delays of a write on the best path of each setting. Empty if they are the same. */
function writeDelays(...systems: readonly Comparison['a'][]): readonly Row[] {
  const [a, b] = systems.map(({ price: { paths } }) => (paths.fast ?? paths.classic)?.costs.delays.elsewhere);
  if (a === undefined || b === undefined || a === b) return [];
  return [
    {
      name: 'write without a collision',
      a,
      b,
      texts: [String(a), String(b)],
      better: a < b ? 'A' : 'B',
      isShown: true,
    },
  ];
}

function panelSvg(panel: Panel): Content {
  const { title, hint, rows } = panel;
  const height = layout.top + rows.length * layout.row;
  const inWords = rows.map(({ name, texts }) => `${name}: today ${texts[0]}, new ${texts[1]}`).join('; ');
  return markup`<svg xmlns="http://www.w3.org/2000/svg" role="img" aria-label="${title}. ${inWords}" viewBox="0 0 ${layout.width} ${height}" width="${layout.width}" font-size="13" fill="var(--ink)">
${text(12, 22, title, markup`font-weight="600" font-size="14"`)}${text(12, 38, hint, markup`fill="var(--faint)" font-size="12"`)}
${rows.map((row, place) => markup`<g transform="translate(12 ${layout.top + place * layout.row})">${rowSvg(row, panel)}</g>`)}
</svg>`;
}

function rowSvg(row: Row, { rows, isCount }: Panel): Content {
  const unit = layout.barWidth / Math.max(isCount ? 4 : 1e-9, ...rows.flatMap(({ a, b }) => [a ?? 0, b ?? 0]));
  const { word, colour } = changeOf(row);
  const bar = (y: number, label: string, value: number | null, valueText: string, fill: string): Content => {
    const widths = isCount ? Array.from({ length: value ?? 0 }, () => unit) : [(value ?? 0) * unit];
    const blocks = widths.map(
      (width, place) =>
        markup`<rect x="${(layout.barX + place * unit).toFixed(1)}" y="${y}" width="${Math.max(1, width - 2).toFixed(1)}" height="${layout.barHeight}" rx="2" fill="${fill}"/>`,
    );
    return [
      text(0, y + 11, label, markup`fill="var(--faint)" font-size="12"`),
      value !== null && blocks,
      text(layout.barX + (value ?? 0) * unit + 4, y + 11, valueText),
    ];
  };
  return [
    text(0, 14, row.name, markup`font-weight="600"`),
    text(layout.width - 24, 14, word, markup`text-anchor="end" font-weight="600" fill="${colour}"`),
    bar(21, 'today', row.a, row.texts[0], 'var(--fail)'),
    bar(38, 'new', row.b, row.texts[1], colour),
  ];
}

function changeOf({ a, better }: Row): Readonly<{ word: string; colour: string }> {
  if (better === 'B') return { word: '▲ gain', colour: 'var(--good)' };
  if (better === 'A') return { word: '▼ loss', colour: 'var(--bad)' };
  if (better === 'same') return { word: 'same', colour: 'var(--faint)' };
  return { word: a === null ? 'only new' : 'only today', colour: 'var(--ok)' };
}

function text(x: number, y: number, content: string, attributes: Markup | null = null): Markup {
  return markup`<text x="${x.toFixed(1)}" y="${y}" ${attributes}>${content}</text>`;
}
