import { type Content, drawingStyle, type Markup, markup } from '#foundation';
import type { FailedScene } from './failed-scene.ts';
import { type StoryRow, sceneLines, sceneStory } from './scene-story.ts';

const leftPx = 70;
const lanePx = 140;
const topPx = 30;
const rowPx = 26;
const gapPx = 10;
const letterPx = 6.6;
const lettersMax = 40;

/** A scene as a sequence diagram, with a lane for the clients and one for each node. Time runs down. */
export function sceneSvg(scene: FailedScene): Markup {
  const { nodes, played } = scene;
  const widthPx = 2 * leftPx + nodes.length * lanePx;
  const x = (node: string | null): number => leftPx + (node === null ? 0 : nodes.indexOf(node) + 1) * lanePx;
  const [bands, drawn]: [Content[], Content[]] = [[], []];
  let y = topPx;
  for (const [place, parts] of sceneStory(scene).entries()) {
    const rows = parts.flatMap((part) => part.rows);
    const heightPx = rows.length * rowPx + gapPx;
    if (place % 2 === 0) bands.push(markup`<rect class="step" y="${y}" width="${widthPx}" height="${heightPx}"/>`);
    bands.push(markup`<text class="name" x="18" y="${y + 20}">${place + 1}</text>`);
    for (const row of rows) {
      y += rowPx;
      if ('node' in row) drawn.push(arrows(row, x, y - 4));
      else
        for (const atPx of row.on.length === 0 ? [(widthPx + lanePx) / 2] : row.on.map(x))
          drawn.push(box(row.text, atPx, y));
    }
    y += gapPx;
  }
  const lanes = [null, ...nodes].map(
    (node) =>
      markup`<text class="name" x="${x(node)}" y="20">${node ?? 'clients'}${node === played.scene.leader && ' (leader)'}</text><path class="life" d="M${x(node)} ${topPx}V${y}"/>`,
  );
  return markup`<svg xmlns="http://www.w3.org/2000/svg" class="scene" width="${widthPx}" height="${y}" viewBox="0 0 ${widthPx} ${y}" role="img" aria-label="The message schedule as a sequence diagram">
${drawingStyle('scene')}<rect width="${widthPx}" height="${y}" fill="var(--paper)"/>${bands}${lanes}${drawn}
</svg>`;
}

/** The sentences and the diagram, for a page. */
export function sceneFigure(scene: FailedScene): Markup {
  return markup`${sceneLines(scene).map((line) => markup`<p>${line}</p>`)}
<div class="scroll" tabindex="0">${sceneSvg(scene)}</div>
<p>${scene.sentence}</p>
<p class="faint">A wave is the messages that a node sends together. During a step with waves, all other messages are held. The responses of the violation are red.</p>`;
}

function arrows(
  { node, peers, way, text, tone }: Extract<StoryRow, { node: string }>,
  x: (node: string | null) => number,
  y: number,
): Markup {
  const ends = (peers ?? [null]).map(x);
  const lines = ends.map((end) => {
    const [from, to] = way === 'out' ? [x(node), end] : [end, x(node)];
    const back = 8 * Math.sign(from - to);
    return markup`<circle cx="${from}" cy="${y}" r="3"/><path d="M${from} ${y}H${to}l${back} -3v6L${to} ${y}"/>`;
  });
  const labelPx = 14 + (peers === null ? x(null) : x(node) - (ends.some((end) => end > x(node)) ? 0 : lanePx));
  const label = text.length > lettersMax ? `${text.slice(0, lettersMax)}…` : text;
  return markup`<g class="${tone ?? (peers === null ? 'client' : 'wave')}">${lines}<text x="${labelPx}" y="${y - 6}">${label}</text></g>`;
}

function box(text: string, x: number, y: number): Markup {
  const widthPx = Math.round(text.length * letterPx) + 14;
  return markup`<g class="remark"><rect x="${x - widthPx / 2}" y="${y - 19}" width="${widthPx}" height="20" rx="4"/><text x="${x}" y="${y - 5}">${text}</text></g>`;
}
