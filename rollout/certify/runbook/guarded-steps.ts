import { createHash } from 'node:crypto';
import { quorumsArgument } from '#definitions';
import type { QuorumSystem } from '#quorums';
import { type Instruction, type Runbook, variablesIn } from './runbook.ts';

/** The value of the counter before and after a block, and the value that it keeps if the block fails. */
type Progress = Readonly<{ before: number; halfway: number; after: number }>;

/**
 * Makes one block for bash of each step and each way back. A block ends at its first failure. It runs only in its turn, so all blocks can
 * be pasted at once. The shell variable `counter` has the number of steps that are done, and a half for one that has begun. A new shell
 * has no counter, so any block may be its first.
 */
export function guardedSteps(runbook: Runbook, counter: string): Runbook {
  const guarded = (instruction: Instruction, name: string, progress: Progress): Instruction => {
    const needed = runbook.variables.flatMap(([names]) =>
      typeof names === 'string' ? [] : variablesIn([instruction], names),
    );
    return { ...instruction, commands: block(instruction.commands, { name, counter, needed, ...progress }) };
  };
  const steps = runbook.steps.map((step, place) => {
    // Two steps with one way back get the same block, which begins wherever they have got to.
    const first = step.sharesWayBack === true ? place - 1 : place;
    const last = runbook.steps[place + 1]?.sharesWayBack === true ? place + 1 : place;
    const back = { before: last + 1, halfway: first + 0.5, after: first };
    return {
      ...step,
      ...guarded(step, `step ${place + 1}`, { before: place, halfway: place + 0.5, after: place + 1 }),
      back: guarded(step.back, `the way back from step ${last + 1}`, back),
    };
  });
  return { ...runbook, steps };
}

/** Each change has its own counter, because the number of another one would skip steps. */
export function counterOf(today: QuorumSystem, candidate: QuorumSystem): string {
  const ends = [today, candidate].map(quorumsArgument).join(' ');
  return `DONE_${createHash('sha256').update(ends).digest('hex').slice(0, 4)}`;
}

/**
 * The subshell keeps `exit` and `pipefail` away from the operator's terminal. `set -e` would have no effect before `&&`. A script that reads
 * its input, as ssh does, would swallow the pasted lines that follow.
 */
function block(
  commands: readonly string[],
  how: Progress & Readonly<{ name: string; counter: string; needed: readonly string[] }>,
): readonly string[] {
  const { name, counter, needed, before, halfway, after } = how;
  const halves = 2 * Math.abs(before - halfway) + 1;
  const turns = Array.from({ length: halves }, (_, half) => Math.min(before, halfway) + half / 2);
  const start = [
    `[[ \${${counter}:=${before}} =~ ^(${turns.join('|')})$ ]] && ${counter}=${halfway} && (`,
    ...(commands.some((command) => command.includes(' | ')) ? ['set -o pipefail;'] : []),
  ];
  // A missing variable must not show only after half of the step.
  const required = needed.length === 0 ? [] : [`: ${needed.map((variable) => `"\${${variable}:?}"`).join(' ')}`];
  return [
    start.join(' '),
    ...[...required, ...commands]
      .join(' &&\n')
      .split('\n')
      .map((line) => `  ${line}`),
    `) </dev/null && ${counter}=${after} || ! echo "STOPPED: ${name} has failed or is not next ($${counter} done)."`,
  ];
}
