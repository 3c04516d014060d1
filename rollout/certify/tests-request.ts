import type { QuorumSystem } from '#quorums';
import type { Circumstances } from '#quorums/report';
import type { AvailabilityRow } from '../measure/measure-results.ts';
import type { FoundPhases } from '../measure/needed-phases.ts';
import type { Certificate, Trial } from './certificate.ts';
import type { Progress } from './checklist.ts';
import type { Proofs } from './proofs.ts';
import type { Settings } from './way-of-change.ts';

export type TestsRequest = Readonly<{
  candidate: QuorumSystem;
  today: QuorumSystem;
  /** Whether the user did not name today's quorums. */
  isTodayAssumed: boolean;
  /** Those that one cluster is taken through. */
  settings: Settings;
  environment: string;
  delays: Circumstances['delays'];
  store: string;
  /** For the names of directories, for example `20261122T014915`. */
  startedAt: string;
  timeLimitMs: number;
  /** Whether the user set the time limit. */
  hasTimeLimit: boolean;
  nowMs: () => number;
  signal: AbortSignal;
  say: (line: string) => void;
  onProgress: (progress: Progress) => void;
  /** Gets each test of the candidate before its result is announced. The runs of controls are no such tests. */
  record: (trial: Trial) => void;
}>;

export type Tested = Pick<Certificate, 'trials' | 'controls' | 'paths' | 'nodes'> &
  Partial<
    Pick<
      Certificate,
      | 'contestedPicks'
      | 'denseHunt'
      | 'rules'
      | 'performedChange'
      | 'isChangePerformed'
      | 'measuredSteps'
      | 'mixedScenes'
      | 'watchedOutages'
      | 'doubt'
      | 'clusters'
      | 'gain'
    >
  > &
  Readonly<{
    proofs: Proofs;
    foundPhases?: FoundPhases | null;
    /** What was measured with nodes down. */
    crashRows?: Readonly<Record<'today' | 'candidate', readonly AvailabilityRow[]>>;
  }>;
