import { downTraits } from './fault-traits.ts';
import { nodeFault, type TypeOn } from './node-fault.ts';

/** `vanish`: its peers get no FIN and no reset, as when its machine goes away. `move`: it comes back at another address. */
type KillVariant = 'vanish' | 'move';
type KillType = TypeOn<Readonly<{ kind: 'kill'; variant?: KillVariant }>>;

/** SIGKILL, and a start with the same data at the heal. A kill has a variant only if its entry names one. */
export const kill: KillType = nodeFault<'kill', KillVariant>('kill', {
  variantNeeds: { vanish: 'half-open', move: 'new-address' },
  effect: 'down',
  state: 'down',
  traits: { ...downTraits, uses: ['removal', 'crash'], noun: 'a kill' },
  risk: () => 'memory',
});
