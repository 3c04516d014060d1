import { finishes, leads, n1ProposesX, proposesY, xIsChosen } from './openings.ts';
import { crashes, type Directed, enableTimeouts, holds, passes, phase2, writes } from './schedule.ts';

export const diskSchedules: readonly Directed[] = [
  {
    mutant: 'amnesia',
    because:
      'n2 votes for x, restarts and forgets the vote. x was acknowledged, but the next leader gets reports from n2 and n3 only and chooses y.',
    steps: [...xIsChosen, crashes(40, ['n2'], 10), ...proposesY('n3', [60, 80], ['n2'])],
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
