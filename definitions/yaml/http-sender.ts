import type { ErrorKind } from '#checker';
import type { ClusterNode } from '#interfaces';
import { DefiniteFailure, NotConnected } from '../definition.ts';
import type { HttpAnswer } from './answer-part.ts';
import { clientPort } from './client-port.ts';
import { type FollowerAnswer, isOfFollower } from './follower-answer.ts';
import { HttpConnection, NoAnswer } from './http-connection.ts';
import type { HttpRequest } from './http-request.ts';
import type { HttpRoutes } from './http-routes.ts';
import type { Delivery } from './http-socket.ts';
import { isMissing, type MissingAnswer } from './missing-answer.ts';
import type { ClientTls } from './tls-fields.ts';

/** How the nodes are reached, and what their statuses mean. */
export type HttpRules = Readonly<{
  /** Null: the first port that the container of a node publishes. */
  port: number | null;
  /** Null: plain HTTP. */
  tls: ClientTls | null;
  /** Statuses which mean that a request had no effect. */
  fail: readonly number[];
  /** Null: the definition does not say how followers answer. */
  notLeader: FollowerAnswer | null;
  /** Null or absent: status 404 means that a key is missing. */
  missing?: MissingAnswer | null;
}>;

/** `read` and `write` are operations of the workload. `ready` may be answered by any node, `own` only by the client's node. */
export type RequestKind = 'read' | 'write' | 'ready' | 'own';

/** A request that was tried. `isPassedOn`: it did not go to the client's own node, on purpose. `to`: `host:port`. */
export type SentRequest = Readonly<{
  kind: RequestKind;
  to: string;
  path: string;
  isPassedOn: boolean;
  delivery: Delivery;
}>;

type Request = Omit<HttpRequest, 'host' | 'port'>;
type Destination = Pick<HttpRequest, 'host' | 'port' | 'target'>;

/** A redirect that leaves the cluster, and is not followed. */
export class RedirectedAway extends DefiniteFailure {
  readonly errorKind: ErrorKind;
  readonly redirect: number;

  constructor(location: string, redirect: number, errorKind: ErrorKind) {
    super(`redirected to "${location}", which is not a node of the cluster`);
    this.redirect = redirect;
    this.errorKind = errorKind;
  }
}

const redirects: readonly number[] = [301, 302, 303, 307, 308];
const redirectsMax = 5;
const sharedSocketsMax = 16;

/** Takes the requests of one client to a node that answers them. A write that may have had an effect is never sent again. */
export class HttpSender {
  /** The requests since the caller last replaced this list. */
  sent: SentRequest[] = [];
  readonly #rules: HttpRules;
  readonly #home: ClusterNode;
  readonly #routes: HttpRoutes;
  readonly #connection: HttpConnection;
  readonly #asking: HttpConnection;

  constructor(rules: HttpRules, home: ClusterNode, routes: HttpRoutes) {
    this.#rules = rules;
    this.#home = home;
    this.#routes = routes;
    const sharesAll = home.sharesConnections === true;
    const { dialInside } = home;
    const idleMax = sharesAll ? sharedSocketsMax : 1;
    this.#asking = new HttpConnection(rules.tls, { shared: routes.askedSockets, idleMax, dialInside });
    this.#connection = sharesAll ? this.#asking : new HttpConnection(rules.tls, { dialInside });
  }

  /**
   * The last answer. `beginsAtHome`: the client's own node is asked first, even if another one has taken its last writes.
   * @throws NotConnected; RedirectedAway
   */
  async send(
    request: Request,
    kind: RequestKind,
    { beginsAtHome }: Readonly<{ beginsAtHome: boolean }>,
  ): Promise<HttpAnswer> {
    const home = this.#home;
    const routes = this.#routes;
    const { fail, notLeader, missing = null } = this.#rules;
    const isWrite = kind === 'write';
    const followsLeader = !beginsAtHome && (isWrite || kind === 'read');
    const order = followsLeader ? routes.order(home, { isWrite }) : routes.from(home, home.name);
    let last: HttpAnswer | Error | null = null;
    for (const node of kind === 'own' ? [home] : order) {
      last = await this.#follow(request, kind, node).catch((error: unknown) => {
        if (node === home) throw error;
        if (isWrite) routes.leave(home, node.name);
        if (error instanceof NotConnected || (error instanceof NoAnswer && !isWrite)) return error;
        throw error;
      });
      if (last instanceof Error) continue;
      if (!isOfFollower(last, notLeader) || (missing !== null && isMissing(last, missing))) {
        if (node !== home && last.status < 300 && (isWrite || order[0] === home)) routes.stay(home, node.name);
        if (node !== home && last.status >= 500 && isWrite) routes.leave(home, node.name);
        return last;
      }
      if (isWrite) routes.leave(home, node.name);
      if (isWrite && !fail.includes(last.status)) return last;
    }
    if (last === null) throw new NotConnected(`${home.name} has no address`);
    if (last instanceof Error) throw last;
    return last;
  }

  close(): void {
    this.#connection.close();
    this.#asking.close();
  }

  /** Sends a request to `node`, and follows the redirects that say that it was not performed. */
  async #follow(request: Request, kind: RequestKind, node: ClusterNode): Promise<HttpAnswer> {
    const { port, fail } = this.#rules;
    let place: Destination = { host: node.address, port: clientPort(port, node), target: request.target };
    const connection = kind === 'own' && request.method === 'GET' ? this.#asking : this.#connection;
    for (let redirect = 0; ; redirect += 1) {
      const delivery: Delivery = { isSent: false, from: null, status: null };
      const address = `${place.host}:${place.port}`;
      this.sent.push({ kind, to: address, path: pathOf(place), isPassedOn: node !== this.#home, delivery });
      const isOwn = place.host === this.#home.address && place.port === clientPort(port, this.#home);
      const { method, headers: given, body } = request;
      const sent = { host: place.host, port: place.port, method, target: place.target, headers: given, body };
      const answer = await this.#routes.patience.visit({ address, kind, isOwn: isOwn || kind === 'ready' }, (limitMs) =>
        connection.send(sent, delivery, limitMs),
      );
      const { status, headers } = answer;
      const location = headers['location'];
      if (!redirects.includes(status) || fail.includes(status) || typeof location !== 'string') return answer;
      const next = this.#placeOf(location, place);
      const isElsewhere = next !== null && (next.host !== place.host || next.port !== place.port);
      // Servers also answer 302 and 303 after they have performed a write. Only the same request at another node is a clear redirect.
      const isToLeader = isElsewhere && pathOf(next) === pathOf(place);
      const mayBePerformed = kind === 'write' && (status === 303 || (status === 302 && !isToLeader));
      if (redirect === redirectsMax) return { ...answer, errorKind: 'answer' };
      const leavesNode = isElsewhere || next === null;
      // A follower asks for the same request at its leader. Any other place may as well be a page about an error.
      const errorKind = leavesNode && keepsPath(location, place) ? 'not-leader' : 'maybe-follower';
      if (mayBePerformed || (kind === 'own' && leavesNode)) return { ...answer, errorKind };
      if (next === null) throw new RedirectedAway(location, status, errorKind);
      place = next;
    }
  }

  /** The target of a redirect; null: it is outside the cluster, where requests never go. */
  #placeOf(location: string, from: Destination): Destination | null {
    const [protocol, usualPort] = this.#rules.tls === null ? ['http:', 80] : ['https:', 443];
    const base = `${protocol}//${from.host}:${from.port}${from.target}`;
    const url = URL.canParse(location, base) ? new URL(location, base) : null;
    if (url?.protocol !== protocol) return null;
    const port = Number(url.port || usualPort);
    const target = `${url.pathname}${url.search}`;
    if (url.hostname === from.host && port === from.port) return { ...from, target };
    const found = this.#routes.nodes.find(url.hostname, port);
    return found === null ? null : { host: found.node.address, port: found.port, target };
  }
}

function keepsPath(location: string, { target }: Destination): boolean {
  const asked = new URL(`http://node${target}`);
  return URL.canParse(location, asked.href) && new URL(location, asked).pathname === asked.pathname;
}

function pathOf({ target }: Destination): string {
  return target.replace(/\?.*/s, '');
}
