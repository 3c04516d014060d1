import { type CardinalitySystem, smallestClassic, smallestFast } from '#quorums';
import { type Protocol, protocols } from '../options.ts';

/** One position on a curve. `isMeasured`: real processes run it too. */
export type FigurePoint = Readonly<{ x: number; system: CardinalitySystem; conflicting: number; isMeasured: boolean }>;

/** `sizes`: the quorums of the curve, for the legend. */
export type Curve = Readonly<{ protocol: Protocol; sizes: string; points: readonly FigurePoint[] }>;

export type Figure = Readonly<{
  file: string;
  title: string;
  xLabel: string;
  xTicks: readonly number[];
  curves: readonly Curve[];
}>;

/** The values of the quantities that a figure does not vary. */
const usual = { nodes: 9, conflicting: 0.25 } as const;
const percents = [0, 10, 25, 50, 75, 100];
const fastSizes = [5, 6, 7, 8, 9];
const clusterSizes = [3, 5, 7, 9, 11, 13, 15];

const sizesByNodes: Readonly<Record<Protocol, string>> = {
  classic: 'majorities',
  flexible: 'L over 2N/3, least R',
  fast: 'all over 2N/3',
  'fast-flexible': 'L over 2N/3, least R and F',
};

export const figures: readonly Figure[] = [
  {
    file: 'conflicts.svg',
    title: `Against the share of conflicting commands (${usual.nodes} nodes)`,
    xLabel: 'conflicting commands, %',
    xTicks: [0, 25, 50, 75, 100],
    curves: protocols.map((protocol) => {
      const system = systemOf(protocol, usual.nodes);
      // conflicts mean nothing to classic rounds
      const measured = system.fast === null ? [25] : [0, 25, 100];
      const points = percents.map((x) => ({ x, system, conflicting: x / 100, isMeasured: measured.includes(x) }));
      return { protocol, sizes: sizesText(system), points };
    }),
  },
  {
    file: 'fast-quorum.svg',
    title: `Against the size F of a fast quorum (${usual.nodes} nodes, ${usual.conflicting * 100} % conflicting commands)`,
    xLabel: 'F',
    xTicks: fastSizes,
    curves: protocols.map(curveOverFast),
  },
  {
    file: 'nodes.svg',
    title: `Against the number N of nodes (${usual.conflicting * 100} % conflicting commands)`,
    xLabel: 'N',
    xTicks: clusterSizes,
    curves: protocols.map((protocol) => ({
      protocol,
      sizes: sizesByNodes[protocol],
      points: clusterSizes.map((x) => ({
        x,
        system: systemOf(protocol, x),
        conflicting: usual.conflicting,
        isMeasured: x === 3 || x === usual.nodes,
      })),
    })),
  },
];

/** The flexible protocols keep the phase-1 quorum of Fast Paxos, and so survive as many crashes. Their other quorums are the smallest safe ones. */
function systemOf(protocol: Protocol, nodes: number): CardinalitySystem {
  const phase1 = protocol === 'classic' ? Math.floor(nodes / 2) + 1 : Math.floor((2 * nodes) / 3) + 1;
  const classic = protocol === 'classic' || protocol === 'fast' ? phase1 : smallestClassic(nodes, phase1);
  const fast = { classic: null, flexible: null, fast: phase1, 'fast-flexible': smallestFast(nodes, phase1) }[protocol];
  return { kind: 'cardinality', nodes, phase1, classic, fast };
}

/** Only F changes, except that L grows where F would otherwise be unsafe. Fast Paxos has no smaller F than its own. */
function curveOverFast(protocol: Protocol): Curve {
  const { nodes, conflicting } = usual;
  const system = systemOf(protocol, nodes);
  const { fast } = system;
  if (fast === null) {
    return {
      protocol,
      sizes: `${sizesText(system)}, no F`,
      points: fastSizes.map((x) => ({ x, system, conflicting, isMeasured: x === 5 })),
    };
  }
  const points = fastSizes
    .filter((x) => protocol === 'fast-flexible' || x >= fast)
    .map((x) => ({
      x,
      system: { ...system, phase1: Math.max(system.phase1, 2 * (nodes - x) + 1), fast: x },
      conflicting,
      isMeasured: x === fast || (protocol === 'fast-flexible' && x === nodes),
    }));
  const larger = points
    .filter((point) => point.system.phase1 > system.phase1)
    .map((point) => ` (L=${point.system.phase1} for F=${point.x})`);
  return { protocol, sizes: `${sizesText({ ...system, fast: null })}${larger.join('')}`, points };
}

function sizesText({ phase1, classic, fast }: CardinalitySystem): string {
  return `L=${phase1} R=${classic}${fast === null ? '' : ` F=${fast}`}`;
}
