import type { Op } from '#checker';
import { counted, invariant } from '#foundation';
import type { WorkloadDefinition } from '#interfaces';
import type { CommandValue } from '../commands/command-runs.ts';

/** The starts of test commands as a workload. None may fail, except those that `allowed` names. */
export function commandsWorkload(allowed: readonly string[]): WorkloadDefinition {
  return {
    next: () => {
      invariant(false, 'the template of a set-up chooses its commands');
    },
    check: (history) => {
      const failures = history.filter((op) => op.type === 'fail' && !allowed.includes(commandOf(op)));
      return [...Map.groupBy(failures, commandOf)].map(([command, [first, ...more]]) => {
        const { node, error, timeNs, value } = first as Op;
        const again = more.length === 0 ? '' : `, and failed ${counted(more.length, 'more time')}`;
        return `${command} failed in ${node} at ${(timeNs / 1e9).toFixed(1)} s${again}: it ${error} (${(value as CommandValue).output})`;
      });
    },
    plant: (history) => {
      const end = history.find(({ type, process }) => type !== 'invoke' && process !== 'nemesis');
      const value: CommandValue = { template: 'planted', output: '' };
      if (end !== undefined) return history.map((op) => (op === end ? { ...op, type: 'fail', value } : op));
      // A set-up may have no commands.
      const start = { index: history.length, process: 0, timeNs: history.at(-1)?.timeNs ?? 0, f: 'planted', value };
      return [...history, { ...start, type: 'invoke' }, { ...start, index: start.index + 1, type: 'fail' }];
    },
  };
}

/** For example `main/parallel_driver_write`. */
export function commandOf({ f, value }: Op): string {
  return `${(value as CommandValue).template}/${f}`;
}
