import type { Vote } from '#cluster-node';
import { assertNever } from '#foundation';
import type { Attempt, Proposer, VariantEvent } from './variant.ts';

/** One line of a path. `node`: the acceptor that acts, if any. */
export function eventText(event: VariantEvent, node: number, names: readonly string[]): string {
  switch (event.kind) {
    case 'promise': {
      const verb = event.to === null ? 'promises' : `grants ${proposerName(event.to)}`;
      return `${names[node]} ${verb} round ${event.round}, and reports ${voteText(event.vote)}`;
    }
    case 'vote':
      return `${names[node]} votes for ${voteText(event)}`;
    case 'restart':
      return `${names[node]} crashes and restarts`;
    case 'propose':
      return `${attemptText(event.attempt, names)}, and sends ${voteText(event)}`;
    case 'give-up':
      return `${attemptText(event.attempt, names)}, and gives up the round`;
    case 'allocate':
      return `the allocator hands round ${event.round} to ${proposerName(event.proposer)}`;
    case 'allocator-restart':
      return `the allocator crashes and restarts in epoch ${event.epoch + 1}`;
    default:
      return assertNever(event);
  }
}

function attemptText({ proposer, round, reports, pick }: Attempt, names: readonly string[]): string {
  const heard = [...reports].map(([node, vote]) => `${names[node]} (${voteText(vote)})`);
  const basis = heard.length === 0 ? 'needs no reports' : `hears ${heard.join(', ')}`;
  const result =
    pick.kind === 'forced'
      ? `is bound to ${pick.value}`
      : pick.kind === 'free'
        ? 'is free'
        : 'can rule out neither value';
  return `${proposerName(proposer)} ${basis} for round ${round}, ${result}`;
}

function proposerName(proposer: Proposer): string {
  return `p${proposer + 1}`;
}

function voteText(vote: Vote | null): string {
  return vote === null ? 'no vote' : `${vote.value} in round ${vote.round}`;
}
