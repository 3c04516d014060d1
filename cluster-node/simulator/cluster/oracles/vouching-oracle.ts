import type { Message } from '#cluster-node';
import { OracleViolation } from './violation.ts';

/** The instances that one node may execute, and its open requests for a read index. */
type Permissions = {
  /** All instances up to this one. */
  through: number;
  /** Single instances that a coordinator has announced. */
  readonly announced: Set<number>;
  /** By request id: all instances up to this one were chosen when the request was first sent. */
  readonly chosenAtRequest: Map<number, number>;
};

/**
 * Checks that a node with index or lease reads executes only instances that every later leader will know: a coordinator has
 * announced the decision, or a read index covers it and was requested after the decision. protocol.md 4.7.
 *
 * Breaking this rule causes a stale read only after two leader changes, which random scenarios rarely produce.
 */
export class VouchingOracle {
  readonly #names: readonly string[];
  readonly #permissions: readonly Permissions[];

  constructor(names: readonly string[]) {
    this.#names = names;
    this.#permissions = names.map(() => ({ through: 0, announced: new Set(), chosenAtRequest: new Map() }));
  }

  /** `chosenThrough`: all instances up to this one are chosen now. */
  onSent(node: number, message: Message, chosenThrough: number): void {
    if (message.kind !== 'read-request') return;
    const { chosenAtRequest } = this.#of(node);
    if (!chosenAtRequest.has(message.id)) chosenAtRequest.set(message.id, chosenThrough);
  }

  onReceived(node: number, message: Message): void {
    const permissions = this.#of(node);
    if (message.kind === 'chosen' && message.vouched === true) {
      for (const [instance] of message.entries) this.onAnnounced(node, instance);
    } else if (message.kind === 'read-index') {
      const chosenThrough = permissions.chosenAtRequest.get(message.id) ?? 0;
      permissions.through = Math.max(permissions.through, Math.min(message.instance, chosenThrough));
      // a repeated request may be answered again, with a higher index
      if (message.instance >= chosenThrough) permissions.chosenAtRequest.delete(message.id);
    }
  }

  /** Records that `node` has the decision of `instance` from the coordinator of its round, which may be the node itself. */
  onAnnounced(node: number, instance: number): void {
    const { through, announced } = this.#of(node);
    if (instance > through) announced.add(instance);
  }

  /** @throws OracleViolation */
  onExecuted(node: number, instance: number): void {
    const permissions = this.#of(node);
    if (!permissions.announced.delete(instance) && instance > permissions.through) {
      throw new OracleViolation(
        'reads',
        `executes instance ${instance}, but no coordinator announced it and no read index requested after its decision covers it`,
        this.#names[node],
      );
    }
    permissions.through = Math.max(permissions.through, instance);
  }

  #of(node: number): Permissions {
    const permissions = this.#permissions[node];
    if (permissions === undefined) throw new RangeError(`there is no node ${node}`);
    return permissions;
  }
}
