import { invariant, seededRng } from '#foundation';

/** The command that a case disturbs. */
export type Subject = 'hunt' | 'night of hunts' | 'night of runs' | 'certification';

/** A worker is the supervisor of a simulation. A subcommand is the `run` or `hunt` that a night has started. The launcher is an older Node, which starts the command of a checkout. */
export type Disturbance =
  | `${'SIGTERM' | 'SIGKILL'} to ${'the command' | 'all processes' | 'the subcommand'}`
  | 'SIGTERM to each process in turn'
  | 'SIGKILL to the launcher'
  | 'SIGKILL to a worker'
  | 'full disk'
  | 'second command';

/** Everything that a seed decides. */
export type EndingCase = Readonly<{
  seed: number;
  subject: Subject;
  environment: 'sim' | 'process';
  hasBug: boolean;
  /** Relative to the first announced failure, or to the first passed run of a correct store. `before` counts from the start of a worker or of a real node. */
  moment: 'before' | 'at' | 'after';
  /** Each delay counts from the moment, or from the previous step. */
  steps: readonly Readonly<{ delayMs: number; disturbance: Disturbance }>[];
  /** Whether a continued night runs another command. Otherwise its time is up at once, which is cheaper. */
  runsOn: boolean;
}>;

/** The seeds take turns, so any ten in a row have these shares. A certification costs twice as much as the others. */
const subjects: readonly Subject[] = [
  'certification',
  ...Array.from({ length: 3 }, () => ['hunt', 'night of hunts', 'night of runs'] as const).flat(),
];

const ofAnyCommand: readonly Disturbance[] = [
  'SIGTERM to the command',
  'SIGTERM to the command',
  'SIGTERM to all processes',
  'SIGKILL to the command',
  'SIGKILL to all processes',
  'SIGKILL to a worker',
  'full disk',
  'full disk',
  'second command',
];
const ofNights: readonly Disturbance[] = [...ofAnyCommand, 'SIGTERM to the subcommand', 'SIGKILL to the subcommand'];
const ofJobs: readonly Disturbance[] = ['SIGTERM to each process in turn', 'SIGKILL to the launcher'];

/** The case of a seed. */
export function drawCase(seed: number): EndingCase {
  const usual = usualCase(seed);
  const rng = seededRng(seed).fork('ending of a job');
  if (rng.fraction() >= 0.2) return usual;
  const disturbance = rng.pick(ofJobs);
  const steps = [{ delayMs: rng.int(0, 3000), disturbance }];
  if (usual.subject === 'certification' || rng.fraction() < 0.5) return { ...usual, steps };
  // A failure of real nodes may not replay, so they only test that nobody is accused and nothing stays.
  return { ...usual, steps, environment: 'process', hasBug: false, moment: 'before', runsOn: false };
}

function usualCase(seed: number): EndingCase {
  const rng = seededRng(seed);
  const subject = subjects[seed % subjects.length];
  invariant(subject !== undefined, 'a seed is a whole number from 0', { seed });
  const first = rng.pick(isNight(subject) ? ofNights : ofAnyCommand);
  // A command that ends before its first failure announces nothing, so few cases are spent on that.
  const earlyShare = endsCommand(first) || first === 'full disk' ? 0.12 : 0.5;
  const moment = rng.fraction() < earlyShare ? 'before' : rng.pick(['at', 'after'] as const);
  const steps = [{ delayMs: moment === 'at' ? 0 : rng.int(1, moment === 'before' ? 1500 : 600), disturbance: first }];
  if (!killsCommand(first) && rng.fraction() < 0.3) {
    const again = first.startsWith('SIG') ? first : 'SIGTERM to the command';
    steps.push({ delayMs: rng.int(5, 100), disturbance: rng.pick([again, again, 'SIGKILL to the command'] as const) });
  }
  return {
    seed,
    subject,
    environment: 'sim',
    moment,
    steps,
    hasBug: rng.fraction() < 0.88,
    runsOn: rng.fraction() < 0.15,
  };
}

/** A case in a few words. */
export function caseText({ subject, environment, hasBug, moment, steps }: EndingCase): string {
  const disturbances = steps.map(({ disturbance }) => disturbance).join(', then ');
  return `${subject} on ${environment}, ${moment} ${hasBug ? 'the failure' : 'a pass of a correct store'}: ${disturbances}`;
}

/** Whether the command is `nightly`. */
export function isNight(subject: Subject): boolean {
  return subject.startsWith('night');
}

/** Whether the command itself gets a signal. */
export function endsCommand(disturbance: Disturbance): boolean {
  return /to (the command|all processes)$/.test(disturbance) || ofJobs.includes(disturbance);
}

function killsCommand(disturbance: Disturbance): boolean {
  return endsCommand(disturbance) && disturbance.startsWith('SIGKILL');
}
