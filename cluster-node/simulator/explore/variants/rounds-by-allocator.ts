import { type Round, sizes } from '#cluster-node';
import { bothProposers, hasClaim, sendOnce, withClaim } from './proposers.ts';
import type { Move, Proposers, Strategy, Variant } from './variant.ts';

const roundsPerEpoch = 2;

/** An allocator hands out rounds, numbered by (epoch, count). It keeps only the epoch on disk, and raises it at each start. */
export const byAllocator: Strategy = allocating((epoch) => epoch + 1);

export const roundsByAllocator: Variant = {
  name: 'rounds-by-allocator',
  idea: 'an allocator hands out each round once',
  system: sizes(3, 2, 2),
  plan: ['allocator', 'allocator', 'allocator'],
  situations: {
    'the allocator hands out a round after a restart': (event) => event.kind === 'allocate' && event.epoch > 0,
    'a proposer takes over a value in an allocated round': (event) =>
      event.kind === 'propose' &&
      event.attempt.plan[event.round - 1] === 'allocator' &&
      event.attempt.pick.kind === 'forced',
  },
  mutants: [
    {
      name: 'counter-goes-back',
      wrongStep: 'a restarted allocator keeps its epoch, and hands out a round again',
      system: sizes(3, 2, 2),
      plan: ['allocator', 'allocator'],
      rules: { allocator: allocating((epoch) => epoch) },
    },
  ],
};

function allocating(epochAfterRestart: (epoch: number) => number): Strategy {
  return {
    isShared: false,
    isGranted: false,
    hasBegun: (round, { allocated }) => allocated.some((claim) => claim.round === round),
    propose: (attempt, value, proposers) =>
      hasClaim(proposers.allocated, attempt) ? sendOnce(attempt, value, proposers) : null,
    otherMoves: (proposers, own) => {
      const epoch = epochAfterRestart(proposers.allocator.epoch);
      const restart: Move<Proposers> = {
        event: { kind: 'allocator-restart', epoch },
        next: { ...proposers, allocator: { epoch, count: 0 } },
      };
      // after a restart beyond the last round, the allocator would do nothing
      return [...allocations(proposers, own), ...(epoch * roundsPerEpoch < own.length ? [restart] : [])];
    },
  };
}

function allocations(proposers: Proposers, own: readonly Round[]): readonly Move<Proposers>[] {
  const { epoch, count } = proposers.allocator;
  const round = own[epoch * roundsPerEpoch + count];
  if (count === roundsPerEpoch || round === undefined) return [];
  return bothProposers.map((proposer) => ({
    event: { kind: 'allocate', round, proposer, epoch },
    next: {
      ...proposers,
      allocated: withClaim(proposers.allocated, { round, proposer }),
      allocator: { epoch, count: count + 1 },
    },
  }));
}
