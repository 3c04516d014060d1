import { roundWords } from '#cluster-node';
import { assertNever, visibleText } from '#foundation';
import type { RecordedStep } from './instance-steps.ts';

/** A step as one line: the action of the specification, and what it means. */
export function stepText({ name, node, round, value, votes }: RecordedStep, names: readonly string[]): string {
  const nameOf = (index: number): string => names[index] ?? 'an unknown node';
  const line = (action: string, text: string): string => visibleText(`${action.padEnd(10)}  ${nameOf(node)} ${text}`);
  const inRound = roundWords(round, names);
  const reports = votes.map(
    (vote) =>
      `${nameOf(vote.acceptor)}: ${vote.round === 0 ? 'no vote' : `${valueText(vote.value)} in ${roundWords(vote.round, names)}`}`,
  );
  switch (name) {
    case 'phase1a':
      return line(name, `begins ${inRound}`);
    case 'phase1b':
      return line(name, `promises ${inRound}`);
    case 'pick':
      return line('phase2a', `asks for ${valueText(value)} in ${inRound} (${reports.join('; ')})`);
    case 'phase2a':
      return line(name, `asks for ${valueText(value)} in ${inRound}`);
    case 'phase2aAny':
      return line(name, `opens ${inRound}`);
    case 'phase2b':
      return line(name, `votes for ${valueText(value)} in ${inRound}`);
    case 'learn':
      return line(
        name,
        `counts ${votes.map((vote) => nameOf(vote.acceptor)).join(' ')} for ${valueText(value)} in ${inRound}`,
      );
    case 'know':
      return line('learn', `records ${valueText(value)} as chosen`);
    default:
      return assertNever(name);
  }
}

function valueText(value: string | null): string {
  return value === null || value === '' ? 'a no-op' : value;
}
