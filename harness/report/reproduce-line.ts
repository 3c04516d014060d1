import type { VerdictKind } from '#checker';
import { commandOn, shellQuoted, shownPath } from '#foundation';
import { clusterOptions, type RunPlan, runOptions, traitsOf } from '#harness/plan';
import type { GivenOption, SystemProfile } from '#interfaces';

type Reproduced = Readonly<{ plan: RunPlan; profile: Pick<SystemProfile, 'command' | 'options'> }>;

/** The command that repeats a run. `commit`: that of Ballotproof; null: unknown. `directory`: where the run is stored. */
export function reproduceLine({ plan, profile }: Reproduced, commit: string | null, directory = '.'): string {
  const ofRun = { name: ['run', plan.scenario], given: givenOptions({ plan, profile }) };
  const { name, given } =
    plan.isEdited === true ? { name: ['replay', shownPath(directory)], given: [] } : (profile.command ?? ofRun);
  const line = [
    'npx ballotproof',
    ...name.map(shellQuoted),
    ...given.flatMap(optionText),
    ...clusterOptions().map(shellQuoted),
  ].join(' ');
  return `${line}${commit === null ? '' : `   # at Ballotproof commit ${commit}`}`;
}

/** The options of `run` that give a plan. */
export function givenOptions({ plan, profile }: Reproduced): readonly GivenOption[] {
  const common = Object.values(runOptions).map(
    ({ flag, print }): GivenOption => [/[\w-]+/.exec(flag.slice(2))?.[0] ?? '', print(plan)],
  );
  return common.toSpliced(1, 0, ...profile.options);
}

function optionText([name, value]: GivenOption): readonly string[] {
  if (value === null) return [];
  if (value === true) return [`--${name}`];
  return [name === '' ? shellQuoted(String(value)) : `--${name} ${shellQuoted(String(value))}`];
}

/** The command of a hunt's run names all its fault sequences. It would push the verdict off the screen, so only files and JSON have it. */
export function isTooLongToPrint(command: string): boolean {
  return command.length > 600;
}

/** The command for screens and pages. A seed does not repeat a failure on real nodes, so `replay` has to look for it. */
export function shownCommand(
  run: Readonly<{ verdict: VerdictKind; plan: Pick<RunPlan, 'environment'>; directory: string; reproduce: string }>,
): string {
  return run.verdict === 'invalid' && hasLocalNodes(run.plan) ? commandOn('replay', run.directory) : run.reproduce;
}

/** Whether the nodes are real and run on the machine of the command. */
export function hasLocalNodes({ environment }: Pick<RunPlan, 'environment'>): boolean {
  const { isVirtual, isRemote = false } = traitsOf(environment);
  return !isVirtual && !isRemote;
}
