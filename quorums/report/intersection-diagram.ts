import { type Content, lightColour, type Markup, markup, svgDocument } from '#foundation';
import type { QuorumSystem } from '#quorums';
import type { CheckReport, ReportedRequirement } from './check-report.ts';
import { columnX, type DrawnNode, drawnNodes, namesHeightPx, nodeNamesSvg, nodesRightPx } from './diagram-nodes.ts';
import { raftNote } from './for-raft.ts';
import { countOf, namesText } from './numbers-in-words.ts';
import { answer, inCommon, requirementName, sumsText } from './requirement-words.ts';

const marginPx = 24;
const titlePx = 46;
const headingPx = 44;
const lanePx = 42;
const answerPx = 44;
const capsulePx = 32;
const radiusPx = 13;
/** Upper bound for the width of a character. */
const characterPx = 7.8;

const lanesOf: Readonly<Record<ReportedRequirement['name'], readonly string[]>> = {
  'phase-1 meets classic': ['phase-1 quorum', 'classic quorum'],
  'phase-1 meets two fast': ['phase-1 quorum', 'fast quorum', 'another fast quorum'],
  'two phase-1 meet': ['phase-1 quorum', 'another phase-1 quorum'],
  'two fast meet': ['fast quorum', 'another fast quorum'],
};

/** Distinguishable without colour. */
const patterns = ['plain', 'rising', 'falling'] as const;

/**
 * An SVG document with the quorums that share the fewest nodes: for each requirement one lane per quorum, with the shared
 * nodes in black. For an unsafe system these quorums share no node.
 */
export function intersectionSvg(system: QuorumSystem, report: CheckReport): string {
  const nodes = drawnNodes(system);
  const title = `${report.text} is ${report.safety}${raftNote(report)}`;
  const panels = report.requirements.map((requirement) => panel(requirement, heading(system, requirement), nodes));
  let bottomPx = titlePx;
  const placed = panels.map(({ svg, heightPx }) => {
    const group = markup`<g transform="translate(0 ${bottomPx})">\n${svg}\n</g>`;
    bottomPx += heightPx;
    return group;
  });
  const texts = [title, ...report.requirements.map((requirement) => heading(system, requirement))];
  const textsPx = Math.max(...texts.map((text) => text.length * characterPx)) + 2 * marginPx;
  const widthPx = Math.ceil(Math.max(nodesRightPx(nodes) + marginPx, textsPx));
  return svgDocument([widthPx, bottomPx], markup`font-family="sans-serif" font-size="13"`, [
    markup`<title>${title}</title>`,
    markup`<defs>${hatch('rising', 'M0 8 L8 0')}${hatch('falling', 'M0 0 L8 8')}</defs>`,
    markup`<rect width="100%" height="100%" fill="white"/>`,
    markup`<text x="${marginPx}" y="32" font-size="17" font-weight="bold">${title}</text>`,
    placed,
  ]);
}

function hatch(id: string, line: string): Markup {
  return markup`<pattern id="${id}" width="8" height="8" patternUnits="userSpaceOnUse"><rect width="8" height="8" fill="white"/>
<path d="${line}" stroke="${lightColour('fail')}" stroke-width="1"/></pattern>`;
}

type Panel = Readonly<{ svg: Content; heightPx: number }>;

/** Draws one requirement: its numbers, the nodes, a lane for each quorum, and the shared nodes. */
function panel({ name, closest }: ReportedRequirement, title: string, nodes: readonly DrawnNode[]): Panel {
  const headingSvg = markup`<text x="${marginPx}" y="22">${title}</text>`;
  if (closest === null) {
    const text = markup`<text x="${marginPx}" y="${headingPx}">There are too many quorums to find the smallest intersection.</text>`;
    return { svg: [headingSvg, text], heightPx: headingPx + answerPx };
  }
  const common = nodes.map(({ name: node }) => node).filter((node) => closest.every((quorum) => quorum.includes(node)));
  const lanesTopPx = headingPx + namesHeightPx(nodes);
  const lanesPx = closest.length * lanePx;
  return {
    svg: [
      headingSvg,
      markup`<g transform="translate(0 ${headingPx})">${nodeNamesSvg(nodes, lanesPx)}</g>`,
      ...closest.map((quorum, index) =>
        lane({
          label: lanesOf[name][index] ?? '',
          pattern: patterns[index] ?? 'plain',
          quorum,
          common,
          nodes,
          y: lanesTopPx + index * lanePx + lanePx / 2,
        }),
      ),
      commonSvg(common, closest.length, lanesTopPx + lanesPx + 20),
    ],
    heightPx: lanesTopPx + lanesPx + answerPx,
  };
}

/** The answer, the requirement and its numbers. */
function heading(system: QuorumSystem, requirement: ReportedRequirement): string {
  const sums = sumsText(system, requirement);
  const words = `${answer(requirement)}, ${inCommon(requirement)}: ${requirementName[requirement.name]}.`;
  return sums === null ? words : `${words} ${sums}`;
}

function commonSvg(common: readonly string[], quorums: number, y: number): Markup {
  const all = quorums === 2 ? 'both' : 'all three';
  const text =
    common.length === 0
      ? `In ${all}: no node`
      : `In ${all}: ${countOf(common.length, 'node')}, drawn in black: ${namesText(common)}`;
  return markup`<text x="${marginPx}" y="${y}" font-weight="bold">${text}</text>`;
}

type Lane = Readonly<{
  label: string;
  pattern: (typeof patterns)[number];
  quorum: readonly string[];
  common: readonly string[];
  nodes: readonly DrawnNode[];
  y: number;
}>;

/** A quorum as a line through capsules around its members. */
function lane({ label, pattern, quorum, common, nodes, y }: Lane): Content {
  const members = nodes.filter(({ name }) => quorum.includes(name));
  const xs = members.map((node) => columnX(nodes, node));
  const first = xs[0] ?? 0;
  const last = xs.at(-1) ?? 0;
  return [
    markup`<text x="${marginPx}" y="${y + 4}">${label} (${members.length})</text>`,
    markup`<line x1="${first}" y1="${y}" x2="${last}" y2="${y}" stroke="black"/>`,
    ...runsOf(members, nodes).map(([from, to]) => {
      const left = columnX(nodes, from) - capsulePx / 2;
      const width = columnX(nodes, to) - columnX(nodes, from) + capsulePx;
      const fill = pattern === 'plain' ? lightColour('box') : `url(#${pattern})`;
      return markup`<rect x="${left}" y="${y - capsulePx / 2}" width="${width}" height="${capsulePx}" rx="${capsulePx / 2}" fill="${fill}" stroke="black"/>`;
    }),
    ...members.map((node) => memberSvg(node, columnX(nodes, node), y, common.includes(node.name))),
  ];
}

function memberSvg({ name }: DrawnNode, x: number, y: number, isCommon: boolean): Markup {
  const [fill, ink] = isCommon ? ['black', 'white'] : ['white', 'black'];
  const inside =
    name.length > 3
      ? ''
      : markup`<text x="${x}" y="${y + 4}" text-anchor="middle" font-size="11" fill="${ink}">${name}</text>`;
  return markup`<circle cx="${x}" cy="${y}" r="${radiusPx}" fill="${fill}" stroke="black"/>${inside}`;
}

/** Rows and zones are drawn apart. */
function isNext(node: DrawnNode, other: DrawnNode, nodes: readonly DrawnNode[]): boolean {
  return nodes.indexOf(other) === nodes.indexOf(node) + 1 && other.group === node.group;
}

/** The first and last node of each run of adjacent members. */
function runsOf(
  members: readonly DrawnNode[],
  nodes: readonly DrawnNode[],
): readonly (readonly [DrawnNode, DrawnNode])[] {
  const runs: [DrawnNode, DrawnNode][] = [];
  for (const member of members) {
    const run = runs.at(-1);
    if (run !== undefined && isNext(run[1], member, nodes)) run[1] = member;
    else runs.push([member, member]);
  }
  return runs;
}
