export type Definition = 'registers' | 'no-log' | 'log';

/** A store and the change to make on it. `path` has today's quorums, and then those of each step that `quorum check` advises. */
export type Rollout = Readonly<{ definition: Definition; bug: string; path: readonly [string, ...string[]] }>;

/** The `held` half was written without a look at how a change is tested. */
export type RolloutStore = Rollout & Readonly<{ name: StoreName; half: 'open' | 'held'; harm: 'lost' | 'stalled' }>;

export type StoreName =
  | 'sizes-on-disk'
  | 'sizes-at-next-election'
  | 'no-log'
  | 'no-way-back'
  | 'skips-unchanged-values'
  | 'counts-removed-members'
  | 'writes-to-replaced-file'
  | 'newer-setting-wins';

const smallerWrites = ['5/3/3', '5/4/3', '5/4/2'] as const;
const largerWrites = ['5/4/2', '5/4/3', '5/3/3'] as const;
const largerElections = ['5/3/3', '5/4/3'] as const;
const growth = ['3/2/2', '4/3/3', '5/3/3'] as const;
const shrinkage = ['5/3/3', '4/3/3', '3/2/2'] as const;

type Flaw = Pick<RolloutStore, 'half' | 'definition' | 'path'> & Partial<Pick<RolloutStore, 'bug' | 'harm'>>;

const flaws: Readonly<Record<StoreName, Flaw>> = {
  // A node keeps the phase-1 quorum of its first start.
  'sizes-on-disk': { half: 'open', definition: 'registers', path: smallerWrites },
  // A restarted leader resumes its term, with the sizes that it was elected with. Any election cures that.
  'sizes-at-next-election': { half: 'open', definition: 'log', path: largerWrites },
  // The program is correct, but its definition states `catchesUp`. So no step copies the keys.
  'no-log': { half: 'open', definition: 'no-log', bug: 'none', path: growth },
  // A node that is started with a setting that it has left takes itself for out of date, and takes no part.
  'no-way-back': { half: 'open', definition: 'log', path: largerElections, harm: 'stalled' },

  // A request that would not change a chosen value skips phase 2. So neither reading nor writing a key again copies it.
  'skips-unchanged-values': { half: 'held', definition: 'registers', path: growth },
  // A node never forgets a peer, so a removed member counts for its quorums until it is stopped.
  'counts-removed-members': { half: 'held', definition: 'registers', path: shrinkage },
  // A change replaces the journal, but the node goes on writing to the old file. Its next restart loses all that.
  'writes-to-replaced-file': { half: 'held', definition: 'log', path: largerElections },
  // A voter compares settings before logs, so a candidate with the newer setting wins without the committed entries.
  'newer-setting-wins': { half: 'held', definition: 'log', path: largerElections },
};

/** Stores that go wrong only in a change of the quorums. A fresh cluster of each is correct with any safe sizes. */
export const rolloutStores: readonly RolloutStore[] = (Object.keys(flaws) as StoreName[]).map((name) => ({
  name,
  bug: name,
  harm: 'lost',
  ...flaws[name],
}));

/** The same change on the same program, without the flaw. */
export function twinOf({ definition, path }: Rollout): Rollout {
  return { definition: programOf(definition), bug: 'none', path };
}

export function programOf(definition: Definition): 'registers' | 'log' {
  return definition === 'log' ? 'log' : 'registers';
}
