import type { NodeWords } from '#harness/report';
import type { NodesInRoles } from '#interfaces';
import { hasSeveralRoles } from '#nemesis';

export const and = (words: readonly string[]): string => new Intl.ListFormat('en-GB').format(words);

/** `standIn`: the node that the steps name in place of their anchor. `noun` and `clause`: for example `a node` and ` that has just started`. */
export type AnchorWords = Readonly<{ standIn: string; noun: string; clause: string; isLeader?: boolean }>;

/** Names the nodes of the steps that share an anchor, in words that hold for any run. */
export class NodeNames {
  readonly #cluster: NodesInRoles;
  readonly #anchor: AnchorWords | null;
  readonly #named = new Set<string>();
  /** Whether the latest words have the clause of the anchor. */
  hasClause = false;

  constructor(cluster: NodesInRoles, anchor: AnchorWords | null) {
    this.#cluster = cluster;
    this.#anchor = anchor;
  }

  readonly words: NodeWords = (some) => {
    const { nodes, roles } = this.#cluster;
    this.hasClause = false;
    if (some.length > 1 && nodes.every((node) => some.includes(node))) return 'all nodes';
    return and([
      ...roles.flatMap((role) => {
        const own = role.nodes.filter((node) => some.includes(node));
        if (!hasSeveralRoles(this.#cluster)) return this.#within(own, nodes, '');
        if (own.length < role.nodes.length) return this.#within(own, role.nodes, ` of ${role.name}`);
        return own.length === 1 ? own : `all nodes of ${role.name}`;
      }),
      ...some.filter((node) => !nodes.includes(node)).map((end) => `the ${end}`),
    ]);
  };

  /** `ofRole` follows each noun. Only equal nodes are called followers. */
  #within(some: readonly string[], peers: readonly string[], ofRole: string): readonly string[] {
    const anchor = this.#anchor !== null && peers.includes(this.#anchor.standIn) ? this.#anchor : null;
    const top = anchor?.standIn;
    const others = some.filter((node) => node !== top);
    const isLed = anchor?.isLeader === true;
    const noun = isLed && ofRole === '' ? 'follower' : 'node';
    const tail = isLed && ofRole !== '' ? `${ofRole} other than its leader` : ofRole;
    const hasOther = peers.some((node) => this.#named.has(node) && (node !== top || !isLed));
    const [only = ''] = others;
    const one = this.#named.has(only) ? `the same ${noun}${ofRole}` : `${hasOther ? 'another' : 'a'} ${noun}${tail}`;
    const many =
      top !== undefined && others.length === peers.length - 1
        ? `the other nodes${ofRole}`
        : `${others.length} ${noun}s${tail}`;
    const parts = others.length === 0 ? [] : [others.length === 1 ? one : many];
    if (anchor?.clause && some.includes(anchor.standIn) && !this.#named.has(anchor.standIn)) this.hasClause = true;
    if (anchor !== null && some.includes(anchor.standIn))
      parts.unshift(
        this.#named.has(anchor.standIn)
          ? `the same ${isLed ? 'leader' : 'node'}${ofRole}`
          : `${anchor.noun}${ofRole}${anchor.clause}`,
      );
    for (const node of others.length > 1 ? some.filter((node) => node === top) : some) this.#named.add(node);
    return parts;
  }
}
