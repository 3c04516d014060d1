import type { ClusterNode } from '#interfaces';
import { textOf } from '../clients/session-endpoint.ts';
import { NotConnected } from '../definition.ts';
import type { BundledClient, Login, Server } from './bundled-client.ts';
import { loginsIn } from './login-secrets.ts';
import { portProtocol } from './port-protocol.ts';
import type { Speaks } from './speaks-field.ts';
import type { Spoken } from './spoken-cluster.ts';

type Access = Pick<Server, 'port' | 'login'>;

const handshakeMs = 1_000;

/** Finds the client port and the login of each node by trying them, and remembers both. */
export class Servers {
  readonly #client: BundledClient;
  readonly #speaks: Speaks;
  readonly #cluster: Spoken['cluster'];
  readonly #logins: readonly Login[];
  readonly #ports = new Map<string, number>();
  readonly #accepted = new Map<string, Access>();
  /** The place of the login that is tried first. */
  #first = 0;

  constructor(client: BundledClient, speaks: Speaks, { cluster, secrets }: Spoken) {
    this.#client = client;
    this.#speaks = speaks;
    this.#cluster = cluster;
    this.#logins = loginsIn(secrets, cluster.loginCount);
  }

  /** `among`: the nodes with their present addresses. @throws Error if the node has never accepted a login */
  async at(node: ClusterNode, among: readonly ClusterNode[] = node.cluster ?? [node]): Promise<Server> {
    const known = this.#accepted.get(node.name);
    if (known !== undefined) return this.#server(node, known, among);
    const port = this.#ports.get(node.name) ?? (await this.#findPort(node));
    this.#ports.set(node.name, port);
    const errors = new Set<string>();
    let unready: Server | undefined;
    for (const login of [...this.#logins.slice(this.#first), ...this.#logins.slice(0, this.#first)]) {
      const server = this.#server(node, { port, login }, among);
      try {
        // A node that is not ready may not have looked at the login, or may be ready only for another one.
        const isReady = await this.#client.ready(server);
        if (isReady) {
          this.#accepted.set(node.name, { port, login });
          return server;
        }
        unready ??= server;
      } catch (error) {
        if (error instanceof NotConnected) throw error;
        errors.add(textOf(error));
      }
    }
    if (unready !== undefined) return unready;
    throw new Error(`${[...errors].join('; ')}; if the login is wrong, give "speaks" a "user" and a "password"`);
  }

  /** While a cluster starts, a node may accept a weaker login first, or need none yet. */
  forgetLogins(): void {
    this.#accepted.clear();
  }

  /** After the login of `at` has failed at the work, the next one in the list comes first. */
  passOver({ login }: Server): void {
    this.#first = this.#logins.indexOf(login) + 1;
  }

  #server(node: ClusterNode, access: Access, among: readonly ClusterNode[]): Server {
    const { nodes: all, traits = [] } = this.#cluster;
    const peer = async (name: string): Promise<Server> => {
      const other = among.find((one) => one.name === name);
      if (other === undefined) throw new NotConnected(`${name} has no address`);
      return this.at(other, among);
    };
    return { ...node, ...access, all, traits, peer };
  }

  async #findPort({ address, ports: exposed = [] }: ClusterNode): Promise<number> {
    const { system, ports: written } = this.#speaks;
    const ports =
      written.length > 0 ? written : [...new Set([this.#client.usualPort, ...this.#cluster.ports, ...exposed])];
    const others: string[] = [];
    for (const port of ports) {
      const protocol = await portProtocol(address, port, handshakeMs);
      if (protocol === system || (protocol === 'nats' && system === 'nats-core')) return port;
      others.push(`${port} is ${protocol}`);
    }
    throw new NotConnected(`no port speaks ${system}: ${others.join(', ')}`);
  }
}
