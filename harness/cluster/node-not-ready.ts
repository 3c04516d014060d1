import { OperatingError } from '#foundation';

/** A node has not become ready. `what` continues a sentence that begins with it. */
export class NodeNotReady extends OperatingError {
  readonly node: string;

  constructor(node: string, what: string) {
    super('NODE_NOT_READY', `${node} ${what}`);
    this.node = node;
  }
}
