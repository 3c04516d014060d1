import { oneOf, SystemClock, textTable, UsageError, wholeNumber } from '#foundation';
import { exitStatus } from '#harness/judge';
import { type SweepOptions, sweepUnsafeSettings } from '#systems';
import { Interrupts } from '../interrupts.ts';

/** Larger clusters have too many settings to break them all in reasonable time. */
const nodesMax = 12;
const failuresShown = 10;
const kinds = ['choose', 'stop'] as const;

/**
 * `quorum break --up-to N --run --environment sim`: breaks every unsafe setting with up to N nodes. Exit status 1: each ended as
 * expected; 2: one did not.
 */
export async function sweepCommand(
  upTo: string,
  options: Readonly<{ run?: boolean; environment?: string; onBrokenPick?: string; json?: boolean }>,
): Promise<number> {
  const nodes = wholeNumber('--up-to', upTo, 2, nodesMax);
  if (options.run !== true || options.environment !== 'sim') {
    throw new UsageError('--up-to only works in the simulator; add --run --environment sim.');
  }
  const { onBrokenPick } = options;
  const asked = onBrokenPick === undefined ? kinds : [oneOf('--on-broken-pick', onBrokenPick, kinds)];
  using interrupts = new Interrupts((line) => void process.stderr.write(`${line}\n`));
  const clock = new SystemClock();
  const sweeps = [];
  for (const kind of asked) {
    const sweep: SweepOptions = { nodes, onBrokenPick: kind, clock, signal: interrupts.stop };
    sweeps.push(await sweepUnsafeSettings(sweep));
  }
  const failures = sweeps.flatMap(({ failures: some }) => some);
  if (options.json === true) process.stdout.write(`${JSON.stringify({ version: 1, sweeps })}\n`);
  else {
    const rows = sweeps.flatMap(({ onBrokenPick: kind, perNodes }) =>
      perNodes.map(({ nodes: n, unsafe, twoValues, alarms }) => [
        kind,
        n,
        unsafe,
        twoValues,
        alarms,
        twoValues + alarms === unsafe ? 'all' : 'NOT ALL',
      ]),
    );
    const table = textTable([['coordinator', 'N', 'unsafe', 'two values', 'alarm only', 'as expected'], ...rows]);
    process.stdout.write(`${[...table, ...failures.slice(0, failuresShown)].join('\n')}\n`);
  }
  return failures.length === 0 ? exitStatus.invalid : exitStatus.unknown;
}
