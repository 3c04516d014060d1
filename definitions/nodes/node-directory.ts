import type { ClusterNode } from '#interfaces';

export const thisMachine: RegExp = /^(localhost|127\.\d+\.\d+\.\d+|0\.0\.0\.0|\[::1?\]|host\.docker\.internal)$/;

/** The latest known addresses of the nodes of a cluster. */
export class NodeDirectory {
  /** The latest entry comes last: a container may get the address that another one had. */
  readonly #nodes = new Map<string, ClusterNode>();
  /** The names of the nodes by the addresses that they have left. A request may still be on its way there. */
  readonly #former = new Map<string, string>();
  /** The answers of `called` since the last change, because each operation asks. */
  readonly #called = new Map<string, ClusterNode>();

  add(node: ClusterNode): void {
    this.#called.clear();
    const { address = node.address } = this.#nodes.get(node.name) ?? {};
    if (address !== node.address) this.#former.set(address, node.name);
    this.#nodes.delete(node.name);
    this.#nodes.set(node.name, node);
  }

  /** Takes the new address of a node that it knows. */
  follow({ name, address, aliases = [] }: ClusterNode): void {
    const known = this.#nodes.get(name);
    if (known !== undefined && known.address !== address) this.add({ ...known, address, aliases });
  }

  named(name: string): ClusterNode | null {
    return this.#nodes.get(name) ?? null;
  }

  /** The node that a client means by a name, a host or `host:port`. */
  called(said: string): ClusterNode | null {
    const node = this.#called.get(said) ?? this.#search(said);
    if (node !== null) this.#called.set(said, node);
    return node;
  }

  #search(said: string): ClusterNode | null {
    const [, host = said, port] = /^(.*):(\d+)$/.exec(said) ?? [];
    if (port === undefined) return this.named(host) ?? this.at(host, null);
    const byNamedPort = [...this.#nodes.values()].findLast(
      ({ address, namedPorts = {} }) => address === host && Object.values(namedPorts).includes(Number(port)),
    );
    return this.at(host, Number(port)) ?? byNamedPort ?? this.find(host, Number(port))?.node ?? null;
  }

  /** The node that a client reaches at this address. Processes share their host, and differ in their ports. */
  at(host: string, port: number | null): ClusterNode | null {
    const onHost = [...this.#nodes.values()].filter(({ address }) => address === host);
    return (
      onHost.findLast((node) => node.port === undefined || node.port === port) ??
      this.named(this.#former.get(host) ?? '')
    );
  }

  /** The node that its peers know by this host and port, with the port at which a client reaches it; null: none, or several. */
  find(host: string, port: number): Readonly<{ node: ClusterNode; port: number }> | null {
    const nodes = [...this.#nodes.values()];
    const wanted = host.toLowerCase().replace(/\.$/, '');
    const isCalled = (name: string): boolean => name.toLowerCase() === wanted;
    const candidates = [
      nodes.filter(({ name }) => isCalled(name)),
      nodes.filter(({ address }) => isCalled(address)).slice(-1),
      nodes.filter(({ aliases = [] }) => aliases.some(isCalled)),
    ].map((found) => found.filter((node) => (node.port ?? port) === port));
    const [node] = candidates.find((found) => found.length === 1) ?? [];
    const published = nodes.find((other) => other.port === port || other.published?.[port] !== undefined);
    if (published !== undefined && (thisMachine.test(wanted) || (node === undefined && isCalled(published.name)))) {
      return { node: published, port: published.published?.[port] ?? port };
    }
    return node === undefined ? null : { node, port };
  }
}
