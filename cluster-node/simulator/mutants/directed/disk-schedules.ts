import { finishes, leads, n1ProposesX, proposesY, xIsChosen } from './openings.ts';
import { crashes, type Directed, enableTimeouts, holds, passes, phase2, reads, type Step, writes } from './schedule.ts';

/** n1 leads, and n2 forgets the first instances on its timer. All messages before `untilMs` arrive. */
function n2Forgets(untilMs: number): readonly Step[] {
  return [...leads('n1', 10, []), passes({ untilMs }), enableTimeouts(20, 'n1'), enableTimeouts(20, 'n2')];
}

/** Writes of z every 50 ms. They bring decisions to the disks, and make the journals grow. */
function writesOfZ(fromMs: number, count: number): readonly Step[] {
  return Array.from({ length: count }, (_, place) => writes(fromMs + 50 * place, 'n1', 'z'));
}

export const diskSchedules: readonly Directed[] = [
  {
    mutant: 'amnesia',
    because:
      'n2 votes for x, restarts and forgets the vote. x was acknowledged, but the next leader gets reports from n2 and n3 only and chooses y.',
    steps: [...xIsChosen, crashes(40, ['n2'], 10), ...proposesY('n3', [60, 80], ['n2'])],
  },
  {
    mutant: 'snapshot-without-sessions',
    because:
      'x = 1 is chosen, but its client gets no answer. x = 2 follows. All nodes take a snapshot and restart from it. The client asks again, and they execute x = 1 a second time.',
    snapshotBytes: 1,
    steps: [
      ...n2Forgets(1_500),
      writes(100, 'n3', 'x', { retry: { afterMs: 2_500, node: 'n2' } }),
      crashes(100.5, ['n3'], 10),
      enableTimeouts(120, 'n3'),
      reads(150, 'n1', 'x'),
      writes(200, 'n1', 'x', { client: 2, value: 2 }),
      ...writesOfZ(250, 8),
      crashes(700, ['n1', 'n2', 'n3'], 10),
    ],
  },
  {
    mutant: 'snapshot-resets-acceptor',
    because:
      'n2 takes a snapshot, votes for x and restarts without the vote. x was acknowledged, but the next leader gets reports from n2 and n3 only and chooses y.',
    snapshotBytes: 1,
    steps: [
      ...n2Forgets(490),
      ...writesOfZ(100, 8),
      writes(500, 'n1', 'x'),
      phase2('n1', ['n2']),
      crashes(520, ['n2'], 10),
      ...proposesY('n3', [560, 580], ['n2']),
    ],
  },
  {
    mutant: 'last-checksum-ignored',
    because:
      'n2 crashes while it writes its vote for x = 1, and the disk holds x = 0. n2 takes that for its vote, and the next leader gets it chosen.',
    isGarbled: true,
    steps: [
      ...n1ProposesX(['n2']),
      phase2('n1', ['n2']),
      // The 2a arrives at 21 ms and is on disk at 22 ms. The value is the last digit of the frame.
      crashes(21.5, ['n2'], 10, 0.96),
      ...finishes('n3', 60, ['n2']),
    ],
  },
  {
    mutant: 'memory-reported-as-disk',
    because:
      'n1 and n2 choose x. n3 and n4 know it and report it as written, so n1 forgets its vote. They crash before they write it. n3 becomes leader, hears of no vote from n1 and n4, and fills instance 1 with a no-op.',
    steps: [
      ...leads('n1', 10, ['n2', 'n3', 'n4'], 1),
      writes(20, 'n1', 'x'),
      phase2('n1', ['n2']),
      passes({ kind: 'chosen', from: 'n1', untilMs: 200 }),
      holds(40, { kind: 'heartbeat', from: 'n1', untilMs: 40 }),
      passes({ kind: 'heartbeat-ack', to: 'n1' }),
      // the next write flushes the decision to the disk of n1
      writes(60, 'n1', 'z'),
      crashes(200, ['n3', 'n4'], 10),
      // Nodes forget on a timer. n1 then steps down and stays a candidate. On real nodes, its 1a to n2 shows when that has happened.
      enableTimeouts(250, 'n1'),
      passes({ kind: 'phase1a', from: 'n1', to: 'n2', untilMs: 1400 }),
      ...finishes('n3', 1400, ['n1', 'n4']),
    ],
  },
  {
    mutant: 'never-synced',
    because:
      'n2 votes for x and loses its power before anything is on disk. x was acknowledged, but the next leader gets reports from n2 and n3 only and chooses y.',
    steps: [...xIsChosen, crashes(40, ['n2'], 10), ...proposesY('n3', [60, 80], ['n2'])],
  },
];
