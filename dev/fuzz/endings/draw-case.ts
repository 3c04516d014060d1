import { invariant, seededRng } from '#foundation';

/** The command that a case disturbs. */
export type Subject = 'hunt' | 'night of hunts' | 'night of runs' | 'certification';

/** A worker is the supervisor of a simulation. A subcommand is the `run` or `hunt` that a night has started. */
export type Disturbance =
  | `${'SIGTERM' | 'SIGKILL'} to ${'the command' | 'all processes' | 'the subcommand'}`
  | 'SIGKILL to a worker'
  | 'full disk'
  | 'second command';

/** Everything that a seed decides. */
export type EndingCase = Readonly<{
  seed: number;
  subject: Subject;
  hasBug: boolean;
  /** Relative to the first announced failure, or to the first passed run of a correct store. `before` counts from the start of a worker. */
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

/** The case of a seed. */
export function drawCase(seed: number): EndingCase {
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
  return { seed, subject, moment, steps, hasBug: rng.fraction() < 0.88, runsOn: rng.fraction() < 0.15 };
}

/** A case in a few words. */
export function caseText({ subject, hasBug, moment, steps }: EndingCase): string {
  const disturbances = steps.map(({ disturbance }) => disturbance).join(', then ');
  return `${subject}, ${moment} ${hasBug ? 'the failure' : 'a pass of a correct store'}: ${disturbances}`;
}

/** Whether the command is `nightly`. */
export function isNight(subject: Subject): boolean {
  return subject.startsWith('night');
}

/** Whether the command itself gets a signal. */
export function endsCommand(disturbance: Disturbance): boolean {
  return /to (the command|all processes)$/.test(disturbance);
}

function killsCommand(disturbance: Disturbance): boolean {
  return endsCommand(disturbance) && disturbance.startsWith('SIGKILL');
}
