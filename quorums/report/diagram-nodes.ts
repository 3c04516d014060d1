import { type Content, lightColour, markup } from '#foundation';
import { nodeNames, type QuorumSystem } from '#quorums';

/** A node of a diagram: its name, the label above its column, and its row or zone. */
export type DrawnNode = Readonly<{ name: string; label: string; group: string | null }>;

const leftPx = 226;
const columnPx = 38;
/** The gap between rows or zones. */
const gapPx = 22;
const groupPx = 26;
const shortLabel = 4;
const characterPx = 7;

/** The nodes of a system in order, grouped by row or zone, with their weights. */
export function drawnNodes(system: QuorumSystem): readonly DrawnNode[] {
  const names = nodeNames(system);
  switch (system.kind) {
    case 'grid':
      return names.map((name, index) => ({
        name,
        label: name,
        group: `row ${Math.floor(index / system.columns) + 1}`,
      }));
    case 'zones':
      return system.zones.flatMap((zone) => zone.nodes.map((name) => ({ name, label: name, group: zone.name })));
    case 'groups':
      return [
        ...system.groups.flatMap((group) =>
          group.nodes
            .filter((name) => !system.observers.includes(name))
            .map((name) => ({
              name,
              label: `${name}: ${system.weights[names.indexOf(name)]}`,
              group: `group ${group.name}`,
            })),
        ),
        ...system.observers.map((name) => ({ name, label: name, group: 'observers' })),
      ];
    case 'weighted':
      return names.map((name, index) => ({ name, label: `${name}: ${system.weights[index] ?? 0}`, group: null }));
    case 'cardinality':
    case 'explicit':
      return names.map((name) => ({ name, label: name, group: null }));
  }
}

/** The middle of a node's column. */
export function columnX(nodes: readonly DrawnNode[], node: DrawnNode): number {
  const index = nodes.indexOf(node);
  const gaps = nodes.slice(1, index + 1).filter(({ group }, before) => group !== nodes[before]?.group).length;
  return leftPx + index * columnPx + gaps * gapPx;
}

/** The right end of the last column, with room for slanted labels. */
export function nodesRightPx(nodes: readonly DrawnNode[]): number {
  const last = nodes.at(-1);
  if (last === undefined) return leftPx;
  return columnX(nodes, last) + columnPx / 2 + (isSlanted(nodes) ? longest(nodes) * characterPx * Math.SQRT1_2 : 0);
}

/** The height of the labels above the columns, including group labels. */
export function namesHeightPx(nodes: readonly DrawnNode[]): number {
  const names = isSlanted(nodes) ? 18 + longest(nodes) * characterPx * Math.SQRT1_2 : 18;
  return Math.ceil(names + (hasGroups(nodes) ? groupPx : 0));
}

/** The labels above the columns, each with a line down through the lanes, which are `lanesPx` high. */
export function nodeNamesSvg(nodes: readonly DrawnNode[], lanesPx: number): Content {
  const baseline = namesHeightPx(nodes) - 8;
  const names = nodes.map((node) => {
    const x = columnX(nodes, node);
    const place = isSlanted(nodes)
      ? markup`transform="translate(${x} ${baseline}) rotate(-45)"`
      : markup`x="${x}" y="${baseline}" text-anchor="middle"`;
    return markup`<line x1="${x}" y1="${baseline + 6}" x2="${x}" y2="${baseline + 8 + lanesPx}" stroke="${lightColour('grid')}"/>
<text ${place}>${node.label}</text>`;
  });
  return [names, groupsSvg(nodes)];
}

function groupsSvg(nodes: readonly DrawnNode[]): Content {
  if (!hasGroups(nodes)) return [];
  const groups = [...new Set(nodes.map(({ group }) => group))];
  return groups.map((group) => {
    const xs = nodes.filter((node) => node.group === group).map((node) => columnX(nodes, node));
    const left = Math.min(...xs) - 12;
    const right = Math.max(...xs) + 12;
    return markup`<path d="M${left} 18 V14 H${right} V18" fill="none" stroke="black"/>
<text x="${(left + right) / 2}" y="10" text-anchor="middle" font-style="italic">${group}</text>`;
  });
}

function hasGroups(nodes: readonly DrawnNode[]): boolean {
  return nodes.some(({ group }) => group !== null);
}

function isSlanted(nodes: readonly DrawnNode[]): boolean {
  return longest(nodes) > shortLabel;
}

function longest(nodes: readonly DrawnNode[]): number {
  return Math.max(0, ...nodes.map(({ label }) => label.length));
}
