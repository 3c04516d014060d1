import { isWord } from '../target.ts';
import { membersMin } from './changes-members.ts';
import { nodeFault, type TypeOn } from './node-fault.ts';

/** `dead`: the node is killed before it is removed. `alive`: it runs on, and may end by itself. `other`: the member that is asked first. */
export type MemberFaultType<Kind extends string> = TypeOn<
  Readonly<{ kind: Kind; variant: 'dead' | 'alive'; other?: string }>
>;

/** A node leaves the cluster, and comes back as a new member without data: at the heal, or with `replace-member` at once. */
export function memberFault<Kind extends 'remove-member' | 'replace-member'>(kind: Kind): MemberFaultType<Kind> {
  return {
    ...nodeFault(kind, {
      meaning:
        kind === 'remove-member'
          ? 'A killed or running node is removed from the cluster. At the heal it joins again without data.'
          : 'As `remove-member`, but the node joins again at once.',
      variants: ['dead', 'alive'],
      targets: () => ['one', 'leader'],
      needs: ['members'],
      traits: {
        isDense: true,
        family: 'members',
        trigger: 'members',
        ...(kind === 'remove-member' ? { noun: 'the removal' } : { noun: 'the replacement', endsNodes: true }),
      },
      // A removed node may depose leaders, and a new one may slow them down.
      effect: 'unsteady',
    }),
    objection: ({ target }, nodeCount) => {
      if (nodeCount < membersMin) return `a change of members needs at least ${membersMin} nodes`;
      const isMany = target?.kind === 'zone' || isWord(target, 'minority', 'majority', 'all');
      return kind === 'remove-member' && isMany ? 'only one member is out at a time; name one node' : null;
    },
  };
}
