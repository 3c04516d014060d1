import type { TestedSystem } from '#harness/plan';
import type { QuorumSystem } from '#quorums';
import type { Circumstances } from '#quorums/report';
import type { AvailabilityRow } from '../measure/measure-results.ts';
import type { FoundPhases } from '../measure/needed-phases.ts';
import type { Certificate, Trial } from './certificate.ts';
import type { ChangeMethod } from './change-over.ts';
import type { Proofs } from './proofs.ts';

/** The tests of one system: the built-in node or a definition. */
export type TestSource = Readonly<{
  about: Pick<Certificate, 'isBuiltIn' | 'controlsIntro' | 'model' | 'addedSettings'>;
  /** What the tests have shown, if they found nothing wrong and convicted all `controls`. */
  passedText(tested: Pick<Certificate, 'controls' | 'paths' | 'rules'>): string;
  /** The system that plays a failed scene again. Absent: its tests have no scenes. */
  system?: TestedSystem;
  changeMethod: ChangeMethod;
  /** Why its nodes cannot be given these quorums; null: they can. Absent: they take any. */
  whyNotGiven?: (quorums: QuorumSystem) => string | null;
  /** Whether its definition has `leader`. Absent: it is the built-in node. */
  hasLeader?: boolean;
  /** Why its nodes cannot be tested, with the remedy; null: they can. */
  obstacle: string | null;
  /** Why they cannot make the change from these quorums in one step, with the remedy. Null or absent: they can. */
  obstacleFrom?(today: QuorumSystem): string | null;
  defaultTimeLimit: string;
  /** The options that were left out and drawn. The command on the page names them. */
  drawn?: Readonly<{ seed: string }>;
  /** Finding the default may build an image, so it is asked for only if nodes run. @throws UsageError */
  defaultEnvironment(place: Pick<TestsRequest, 'store' | 'signal' | 'say'>): Promise<string>;
  perform(request: TestsRequest): Promise<Tested>;
}>;

export type TestsRequest = Readonly<{
  candidate: QuorumSystem;
  today: QuorumSystem;
  /** Whether the user did not name today's quorums. */
  isTodayAssumed: boolean;
  /** Whether the user named today's quorums, and they may run beside the new ones. */
  testsChange: boolean;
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
  /** Gets each test of the candidate before its result is announced. The runs of controls are no such tests. */
  record: (trial: Trial) => void;
}>;

export type Tested = Pick<Certificate, 'trials' | 'controls' | 'measured' | 'paths' | 'nodes'> &
  Partial<
    Pick<
      Certificate,
      'contestedPicks' | 'denseHunt' | 'rules' | 'performedChange' | 'isChangePerformed' | 'mixedScenes' | 'doubt'
    >
  > &
  Readonly<{
    proofs: Proofs;
    foundPhases?: FoundPhases | null;
    /** What was measured with nodes down. */
    crashRows?: Readonly<Record<'today' | 'candidate', readonly AvailabilityRow[]>>;
  }>;
