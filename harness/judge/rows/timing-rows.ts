import { hostLoadUsual, recorderLagMaxMs } from '../outages/judge-outage.ts';
import { isEffective } from '../window-outcomes.ts';
import type { VerdictRow } from './verdict-row.ts';

/** More than clocks drift within a run, and less than any jump of the nemesis. */
const hostClockMovedMaxMs = 100;

/** The rules about clocks, and about a machine that is too busy to measure time. */
export const timingRows: readonly VerdictRow[] = [
  {
    rule: 'noLeaseRead',
    verdict: 'unknown',
    find: ({ clocks, windows }) =>
      clocks?.leaseReads === 0 && windows.some((window) => window.kind === 'clock' && isEffective(window))
        ? ['lease reads were enabled, but none was served while clocks were skewed']
        : [],
  },
  {
    rule: 'hostClockMoved',
    verdict: 'unknown',
    find: ({ hostClockMovedMs: movedMs, clocks }) => {
      if (clocks === null) return []; // no clock faults were injected, so the verdict does not depend on clocks
      if (movedMs === null) return ["the run did not record whether the host's clock moved"];
      return movedMs > hostClockMovedMaxMs
        ? [
            `the host's wall clock moved by ${Math.round(movedMs)} ms during the run, over the limit of ${hostClockMovedMaxMs} ms: clock skew cannot be attributed to the nemesis`,
          ]
        : [];
    },
  },
  {
    rule: 'recorderLag',
    verdict: 'unknown',
    find: ({ recorderLagP99Ms: lagMs }) => {
      if (lagMs === null) return ['the recorder lag was not measured'];
      return lagMs > recorderLagMaxMs
        ? [
            `completions were recorded ${Math.round(lagMs)} ms late (p99), over the limit of ${recorderLagMaxMs} ms: use a quieter machine or a lower --rate`,
          ]
        : [];
    },
  },
  {
    rule: 'busyMachine',
    verdict: 'valid',
    find: ({ hostLoad }) =>
      hostLoad !== null && hostLoad > hostLoadUsual
        ? [
            `this machine was overloaded: ${Math.round(hostLoad)} runnable tasks per CPU. Nodes may stall and faults may have no effect, so runs may end as unknown: reduce other load, or lower --rate and --concurrency`,
          ]
        : [],
  },
];
