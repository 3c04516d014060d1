import { quorumsArgument } from '#definitions';
import type { Capability } from '#interfaces';
import { longOutage, type MixedSide, type NamedQuorums } from '#nemesis';
import { disjointPhase1Quorums, examineQuorums, type QuorumSystem, usesFastRounds, withoutFast } from '#quorums';
import { withToday } from './proofs.ts';
import { shortText } from './runbook/runbook.ts';
import type { Neighbour } from './unsafe-neighbours.ts';
import { type PickKind, wantedPicks } from './wanted-picks.ts';

/** One kind of run. `windows`: its number of fault windows. `flags`: further options of `run`. */
export type FaultTest = Readonly<{
  what: string;
  /** Values of `--nemesis`. Those that the quorums or the machine do not allow are left out. */
  faults: readonly string[];
  windows: number;
  windowSeconds: number;
  flags?: readonly string[];
  /** Whether the clients work as fast as they can (default: false). */
  isUnderLoad?: boolean;
  /** The value of `--rate` (default: one that suits the environment). */
  rate?: string;
  /** The time that the stages of each window take beyond `windowSeconds` (default: 0). */
  stagesSeconds?: number;
  /** The contested picks that it stages. With claims it is repeated until they are seen. */
  picks?: readonly PickKind[];
  /** Whether it is repeated whenever the negative controls are (default: false). */
  isOfControls?: boolean;
  /** Whether it runs only if the claims of the scenes lack its `picks` (default: false). */
  isSpare?: boolean;
  /** Whether it plays the drawn scenes, in several runs before all other tests (default: false). */
  isScenes?: boolean;
  /** The two settings of its scenes. Absent: it plays none on mixed nodes. */
  mixedQuorums?: Readonly<Record<MixedSide, NamedQuorums>>;
  /** Whether it goes through a whole change, and measures its steps (default: false). */
  isChange?: boolean;
  /** Whether it is the long outage, of which one valid run is enough however much time is left (default: false). */
  isOutage?: boolean;
  /** Whether it is the dense hunt (default: false). */
  isHunt?: boolean;
  /** The quorums at the start (default: those under test). */
  startsWith?: QuorumSystem;
  /** Whether the nodes get those quorums without the fast ones (default: false). */
  isClassicOnly?: boolean;
}>;

/** Stands for a short hunt, which draws its own faults and times. */
export const denseHuntTest: FaultTest = {
  what: 'overlapping faults',
  faults: [],
  windows: 0,
  windowSeconds: 0,
  isHunt: true,
};

/** Scenes send their own requests, so the other operations only have to show that the nodes recover. */
const ofScenes = { windows: 1, windowSeconds: 2, stagesSeconds: 30, rate: '10' } as const;

export const scenesTest: FaultTest = {
  what: 'drawn message schedules',
  faults: ['quorum:scenes'],
  ...ofScenes,
  isScenes: true,
  isOfControls: true,
};

/** A run of scenes ends at its first wrong answer, so a control seldom needs all these windows. */
export const scenesControl: FaultTest = { ...scenesTest, windows: 3 };

/** The control for software that cannot be set to unsafe quorums. Its one window takes the time that it needs. */
export const oldDataControl: FaultTest = {
  what: 'a lost write',
  faults: ['quorum:old-data'],
  ...ofScenes,
  windowSeconds: 1,
};

const outageTest: FaultTest = {
  what: 'a long outage',
  faults: ['quorum:long-outage'],
  isOutage: true,
  windows: 1,
  windowSeconds: 4,
  stagesSeconds: (longOutage.real.watchMs + longOutage.real.singlyMs + longOutage.real.afterRestartMs) / 1000,
  rate: '10',
};

/** Each idle client of a node fills one instance of a stage. */
const manyClients = ['--concurrency', '6n', '--op-timeout', '2'];

/** It is weaker than the scenes with rivals, and stands in for them on real nodes. */
const rivalsTest: FaultTest = {
  what: 'two elections at the same time',
  faults: ['quorum:rivals'],
  windows: 4,
  windowSeconds: 6,
  flags: manyClients,
};

/** The runs that test a candidate on a definition. Those that find a wrong rule of Paxos come first. */
export function faultTests(
  candidate: QuorumSystem,
  can: ReadonlySet<Capability>,
  { hasClaims, playsScenes }: Readonly<Record<'hasClaims' | 'playsScenes', boolean>>,
): readonly FaultTest[] {
  const [isFast, hasLeader] = [usesFastRounds(candidate), can.has('leader')];
  const tight = ['quorum:tight-classic', ...(isFast ? ['quorum:tight-fast'] : [])];
  const limits = ['crash', 'keep-classic', 'bridge', ...(isFast ? ['lose-phase1', 'lose-fast', 'collide'] : [])];
  const wanted = wantedPicks(candidate);
  // Where no messages can be held, only the tight partitions are left for nodes without a leader.
  const isScripted = hasLeader && !playsScenes;
  const pickers = hasLeader ? 'new leaders' : 'roles';
  // Claims show whether a test has to be repeated. A client notices only some wrong picks, because later writes cover them up.
  const staged = hasLeader
    ? { windows: hasClaims ? 2 : 8, windowSeconds: 8, flags: manyClients }
    : { ...ofScenes, windows: 2 };
  const pace = hasLeader ? { windowSeconds: 10 } : { windowSeconds: 6, rate: '10' };
  const ofRounds: FaultTest = {
    what: `${pickers} that get votes of different rounds`,
    faults: ['quorum:contested-classic'],
    picks: wanted.filter((kind) => kind !== 'splitVotes'),
    isSpare: !isScripted,
    ...staged,
  };
  // Nodes that report their rounds open a fast one as soon as they lead, and then a classic quorum alone chooses nothing.
  const needsClassic = isFast && can.has('rounds');
  const tests: readonly (FaultTest | false)[] = [
    playsScenes && scenesTest,
    isScripted && disjointPhase1Quorums(candidate) !== null && rivalsTest,
    needsClassic ? { ...ofRounds, picks: [] } : ofRounds,
    needsClassic && { ...ofRounds, what: `${ofRounds.what}, without fast rounds`, isClassicOnly: true },
    isFast && {
      what: `${pickers} that get the split votes of a fast round`,
      faults: ['quorum:contested-fast'],
      picks: wanted.filter((kind) => kind === 'splitVotes'),
      isSpare: !isScripted,
      ...staged,
    },
    isScripted &&
      can.has('persistence') && {
        what: 'restarts between a promise and a vote',
        faults: ['quorum:restart-promised'],
        ...staged,
        windows: 2,
      },
    !playsScenes && {
      what: `${hasLeader ? 'leader changes' : 'other proposers'} after a minimal quorum has decided`,
      faults: tight,
      windows: 1 + tight.length,
      isOfControls: true,
      ...pace,
      // Nodes that report their rounds have to show a tight decision, and only a write within a short stage makes one.
      ...(can.has('rounds') && { windowSeconds: 6, rate: '100' }),
    },
    {
      what: 'faults at the limits of the quorums',
      faults: limits.map((variant) => `quorum:${variant}`),
      windows: limits.length,
      ...pace,
    },
    {
      // An old leader that comes back finds acceptors that break their promises. A proposer that counts a datagram twice decides on the
      // smaller side.
      what: hasLeader ? 'partitions and pauses of the leader' : 'partitions, pauses and repeated messages',
      faults: hasLeader
        ? ['partition:isolate@leader', 'pause@leader', 'partition:bridge']
        : ['partition:isolate', 'pause', 'link:duplicate=100+partition:halves'],
      windows: 3,
      ...pace,
    },
    can.has('persistence') && {
      // Only the votes of open instances can be lost unnoticed, so the clients keep many open.
      what: 'crashes and restarts under load',
      faults: ['kill@all', hasLeader ? 'kill@leader' : 'kill@minority', ...(can.has('disks') ? ['power@all'] : [])],
      ...(hasLeader
        ? { windows: 6, windowSeconds: 5, isUnderLoad: true }
        : { windows: 3, windowSeconds: 4, rate: '40' }),
    },
    outageTest,
  ];
  return tests.filter((test) => test !== false);
}

/** The faults of the scripted tests that aim at the quorum that is too small, with one window each. */
export function controlTest({ system }: Neighbour, windowSeconds: number): FaultTest {
  // Quorums that are safe for Paxos are a control only because two elections need not meet.
  if (examineQuorums(system).safety === 'safe') return rivalsTest;
  const path = examineQuorums(withoutFast(system)).safety === 'unsafe' ? 'classic' : 'fast';
  const faults = [`quorum:contested-${path}`, `quorum:tight-${path}`];
  return { what: 'minimal quorums', faults, windows: faults.length, windowSeconds, flags: manyClients };
}

/** The same test for a cluster that keeps today's quorums. Instead of the change, its nodes are only restarted one by one. `hasFailedInOutage`: they get the long outage. */
export function withQuorumsOfToday(test: FaultTest, today: QuorumSystem, hasFailedInOutage: boolean): FaultTest {
  const what = `${test.what}${withToday}`;
  if (test.startsWith === undefined) return { ...test, what, startsWith: today };
  if (test.mixedQuorums !== undefined) return { ...scenesTest, what, windows: test.windows, startsWith: today };
  if (hasFailedInOutage) return { ...outageTest, what, startsWith: today };
  const faults = ['restart:rolling', 'partition', 'kill'];
  return { what, faults, windows: faults.length, windowSeconds: 10, startsWith: today };
}

/** The whole change, through `settings` and back. Its fault brings its own partitions, and takes the time that it needs. */
export function changeTest(
  settings: readonly [QuorumSystem, ...QuorumSystem[]],
  where: string,
  isCalm = false,
): FaultTest {
  const [today] = settings;
  return {
    what: `the change ${isCalm ? 'without faults ' : ''}${where}`,
    faults: [isCalm ? 'quorum-change:calm' : 'quorum-change'],
    isChange: true,
    windows: 1,
    windowSeconds: 4,
    stagesSeconds: 60 * settings.length,
    rate: '10',
    flags: ['--change-to', quorumsArgument(settings.at(-1) ?? today)],
    startsWith: today,
  };
}

/** The measurement that follows a step, on a cluster that has never had other quorums. */
export function freshClusterTest(quorums: QuorumSystem): FaultTest {
  return { ...changeTest([quorums], ''), what: `the same measurement on a fresh cluster with ${shortText(quorums)}` };
}
