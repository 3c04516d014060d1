import { downTraits } from './fault-traits.ts';
import { nodeFault, type TypeOn } from './node-fault.ts';

type KillVariant = 'vanish' | 'move' | 'vanish-move';
type KillType = TypeOn<Readonly<{ kind: 'kill'; variant?: KillVariant }>>;

/** Ends nodes at once. A kill has a variant only if its entry names one. */
export const kill: KillType = nodeFault<'kill', KillVariant>('kill', {
  meaning: {
    '': 'The node gets SIGKILL. At the heal it starts again with the same data.',
    vanish: 'The killed node sends no FIN and no reset, as when its machine goes away.',
    move: 'The killed node comes back at another address.',
    'vanish-move': 'Both happen, so not even a peer that sends gets a reset.',
  },
  variantNeeds: { vanish: 'half-open', move: 'new-address', 'vanish-move': 'new-address' },
  effect: 'down',
  state: 'down',
  traits: { ...downTraits, uses: ['removal', 'crash', 'restart'], noun: 'a kill' },
  risk: () => 'memory',
});
