import type { Capability } from '#ports';
import { type QuorumSystem, usesFastRounds } from '#quorums';
import { quorumsArgument } from '../../definition/declared-quorums.ts';

/** One kind of run. `windows`: its number of fault windows. `flags`: further options of `run`. */
export type FaultTest = Readonly<{
  what: string;
  /** Values of `--nemesis`. Those that the quorums or the machine do not allow are left out. */
  faults: readonly string[];
  windows: number;
  windowSeconds: number;
  flags?: readonly string[];
  /** The quorums at the start (default: those under test). */
  startsWith?: QuorumSystem;
}>;

/** The runs that test a candidate on a definition. The first one is the best at convicting unsafe quorums. */
export function faultTests(candidate: QuorumSystem, can: ReadonlySet<Capability>): readonly FaultTest[] {
  const tight = ['quorum:tight-classic', ...(usesFastRounds(candidate) ? ['quorum:tight-fast'] : [])];
  const limits = [
    'crash',
    'keep-classic',
    'bridge',
    ...(usesFastRounds(candidate) ? ['lose-phase1', 'lose-fast', 'collide'] : []),
  ];
  const crashes = ['kill@all', 'kill@leader', ...(can.has('disks') ? ['power@all'] : [])];
  return [
    {
      what: 'leader changes after a minimal quorum has decided',
      faults: tight,
      windows: 2 + tight.length,
      windowSeconds: 10,
    },
    {
      what: 'faults at the limits of the quorums',
      faults: limits.map((variant) => `quorum:${variant}`),
      windows: limits.length,
      windowSeconds: 10,
    },
    {
      // An old leader that comes back finds acceptors that break their promises.
      what: 'partitions and pauses of the leader',
      faults: ['partition:isolate@leader', 'pause@leader', 'partition:bridge'],
      windows: 3,
      windowSeconds: 10,
    },
    ...(can.has('persistence')
      ? [
          {
            // Only the votes of open instances can be lost unnoticed, so the clients keep many open.
            what: 'crashes and restarts under load',
            faults: crashes,
            windows: 6,
            windowSeconds: 5,
            flags: ['--rate', 'max'],
          },
        ]
      : []),
  ];
}

/** The change itself, under load. */
export function changeTest(today: QuorumSystem, candidate: QuorumSystem): FaultTest {
  return {
    what: 'the change from the old quorums',
    faults: ['quorum-change'],
    windows: 1,
    windowSeconds: 30,
    flags: ['--change-to', quorumsArgument(candidate)],
    startsWith: today,
  };
}
