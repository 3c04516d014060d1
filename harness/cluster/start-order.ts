import { waitUntil } from '#foundation';
import type { Role, StartOccasion } from '#interfaces';
import type { Node } from './node.ts';
import { Revival } from './revival.ts';

type StartOrderOptions = Readonly<{ roles: readonly Role[]; startsFirstAlone: boolean; timeoutMs: number }>;

/** Decides when each node of a cluster starts, and with which occasion. */
export class StartOrder {
  /** The nodes that start together at the beginning. Each group is ready before the next one starts. */
  readonly firstGroups: readonly (readonly Node[])[];
  readonly #nodes: readonly Node[];
  readonly #joining: readonly Node[];
  readonly #timeoutMs: number;
  /** For each role, the latest start after all its nodes had died. */
  readonly #revivals = new Map<Node['role'], Revival>();

  constructor(nodes: readonly Node[], { roles, startsFirstAlone, timeoutMs }: StartOrderOptions) {
    // A node that is in none of the roles joins later.
    const first = nodes.filter(({ node }) => roles.some((role) => role.nodes.includes(node)));
    this.firstGroups = startsFirstAlone ? [first.slice(0, 1), first.slice(1)] : inOrderOfRoles(nodes, roles);
    this.#joining = startsFirstAlone ? nodes.slice(1) : [];
    this.#nodes = nodes;
    this.#timeoutMs = timeoutMs;
  }

  /** The reason for starting `member` now. After all nodes of its role have died, it may have to wait for the most up-to-date one. */
  async occasionOf(member: Node): Promise<StartOccasion> {
    const nodes = this.#nodes.filter(({ role }) => role === member.role);
    const timeoutMs = this.#timeoutMs;
    if (!member.hasStarted || member.driver.repeatsFirstStart === true)
      return this.#joining.includes(member) ? 'join' : 'first';
    let revival = this.#revivals.get(member.role);
    if (revival?.awaits(member.node) !== true) {
      if (nodes.some(({ isRunning }) => isRunning)) return 'restart';
      revival = new Revival(nodes.filter(({ isStarting }) => isStarting).map(({ node }) => node));
      this.#revivals.set(member.role, revival);
    }
    const progress = (await member.driver.progress?.(timeoutMs)) ?? null;
    revival.tell(member.node, progress ?? 0);
    if (progress === null) return 'after-all-died';
    await waitUntil(() => revival.first !== null, { timeoutMs });
    const first = nodes.find(({ node }) => node === revival.first);
    if (first === member) return 'after-all-died';
    if (first !== undefined) await waitUntil(() => first.isHealthy(), { timeoutMs });
    return 'restart';
  }
}

/** The nodes in groups. Each role is in a later group than those that it starts after. */
function inOrderOfRoles(nodes: readonly Node[], roles: readonly Role[]): readonly (readonly Node[])[] {
  const depthOf = ({ after = [] }: Role): number =>
    Math.max(0, ...roles.filter(({ name }) => after.includes(name)).map((role) => depthOf(role) + 1));
  return [...Map.groupBy(roles, depthOf)]
    .toSorted(([one], [other]) => one - other)
    .map(([, group]) => nodes.filter(({ node }) => group.some((role) => role.nodes.includes(node))));
}
