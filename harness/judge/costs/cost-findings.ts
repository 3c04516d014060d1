import { counted, exitStatus } from '#foundation';
import type { RunPlan } from '#harness/plan';
import type { CostKind, CostLimit, RunCosts } from '#interfaces';
import { faultName } from '#nemesis';
import { type FaultWindow, partsOfWindow } from '../fault-windows.ts';
import { rowOf } from '../rules.ts';
import type { RuleResult } from '../verdict-table.ts';
import { downNodes, type FaultCost, faultCosts } from './fault-costs.ts';

/** `excessMs`: when the run has passed the limit of its plan. */
export type CostFindings = Readonly<{ found: readonly RuleResult[]; excessMs?: number }>;

/** Growth over fewer repetitions passes no limit. */
const repetitionsMin = 3;
/** Without a baseline, growth is named if it adds up to so many times the noise, is so many times that of calm times, and stays near its mean. */
const named = { noise: 6, calm: 4, meanShare: 2 / 3 } as const;

/** A run is invalid if it passes the `costLimit` of its plan. Without one, it only gets a note on growth. Pure. */
export function costFindings(
  costs: RunCosts | null,
  plan: Pick<RunPlan, 'roles' | 'schedule' | 'costLimit'>,
  windows: readonly FaultWindow[],
): CostFindings {
  const finding = (verdict: RuleResult['verdict'], sentence: string): RuleResult => ({
    row: rowOf('cost'),
    verdict,
    exitStatus: exitStatus[verdict],
    sentence,
  });
  const { costLimit: limit } = plan;
  if (limit === undefined) {
    const growing = costs === null ? undefined : faultCosts(costs, plan, windows, []).find(growsWithFaults);
    return { found: growing === undefined ? [] : [finding('valid', `${growthWords(growing)}. That may be a leak.`)] };
  }
  if (costs === null || costs.uncounted?.includes(limit.cost) === true) {
    const sentence = `the plan limits ${limit.cost}, and this run has not counted that; use --environment sim`;
    return { found: [{ ...finding('unknown', sentence), reasonId: 'provesLess' }] };
  }
  const excess = faultCosts(costs, plan, windows, [limit.seconds ?? 1]).find(
    ({ cost, role, value, growth }) =>
      cost === limit.cost &&
      role === limit.role &&
      value > limit.most &&
      (growth?.repetitions ?? repetitionsMin) >= repetitionsMin,
  );
  return excess === undefined
    ? { found: [] }
    : { found: [finding('invalid', excessSentence(excess, limit))], excessMs: excess.atMs };
}

/** Data that grows with the writes also grows between the faults. A heap warms up in jumps, so two faults show nothing. */
function growsWithFaults({ cost, value, least, growth }: FaultCost): boolean {
  if (growth === undefined || growth.calm === null || (cost === 'memory' && growth.repetitions < repetitionsMin))
    return false;
  // Each new leader fills its pools once, which is no growth of a single node.
  const isSteady = growth.isOnOneNode && value >= Math.max(least, named.meanShare * growth.mean);
  return isSteady && value * growth.repetitions >= named.noise * least && value > named.calm * growth.calm;
}

function excessSentence(excess: FaultCost, { cost, most, baseline }: CostLimit): string {
  const verb = {
    dials: 'dials',
    packets: 'sends',
    failedCalls: 'has',
    bytesWritten: 'writes',
    memory: 'keeps',
    openFiles: 'keeps',
  }[cost];
  const other =
    baseline === undefined
      ? `The limit is ${amount(cost, most)}`
      : `The baseline ${verb} ${cost === 'dials' ? counted(baseline, 'time') : baseline === 0 ? 'none' : amount(cost, baseline)}`;
  return `${excess.growth === undefined ? countWords(excess) : growthWords(excess)}. ${other}.`;
}

function countWords({ cost, value, node, peer = '', seconds = 1, window, atMs }: FaultCost): string {
  const isDuring = atMs - 1000 < (window.healedNs ?? 0) / 1e6;
  const isPeerDown = isDuring && downNodes(window).includes(peer);
  const when = isPeerDown ? `While ${peer} is down` : `${isDuring ? 'During' : 'After'} ${faultWords(window, 'the')}`;
  const to = isPeerDown ? 'it' : peer;
  const does =
    cost === 'dials'
      ? `dials ${to} ${value} times`
      : cost === 'packets'
        ? `sends ${to} ${value} packets`
        : cost === 'failedCalls'
          ? `has ${value} failed system calls`
          : `writes ${amount(cost, value)}`;
  return `${when}, ${node} ${does} a second${seconds > 1 ? `, for ${seconds} s or more` : ''}`;
}

function growthWords({ cost, value, node, role, window }: FaultCost): string {
  const more =
    cost === 'memory' ? `${amount(cost, value)} more memory` : `${value} more ${value === 1 ? 'file' : 'files'} open`;
  return `With ${faultWords(window, 'each')}, the nodes${role === undefined ? '' : ` of ${role}`} keep ${more}, most of all ${node}`;
}

function faultWords(window: FaultWindow, article: string): string {
  const name = partsOfWindow(window).map(faultName).join('+');
  return ['partition', 'kill', 'pause', 'stop'].includes(name) ? `${article} ${name}` : `${article} fault "${name}"`;
}

function amount(cost: CostKind, value: number): string {
  if (cost !== 'memory' && cost !== 'bytesWritten') return String(value);
  const [unit, size] = value >= 1e6 ? ['MB', 1e6] : value >= 1e3 ? ['KB', 1e3] : ['bytes', 1];
  return `${Number((value / size).toPrecision(2))} ${unit}`;
}
