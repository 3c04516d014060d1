import { type Rng, seededRng } from '#foundation';
import type { Interference, InterferenceEffect } from '#interfaces';
import { grudgeLinks } from '#nemesis';
import { drawBetween } from '../draw-between.ts';
import { MS } from '../linux.ts';
import type { PacketKind } from '../trace-file/trace-record.ts';
import type { World } from '../world.ts';
import type { ConnectionEnd } from './connection-end.ts';
import type { Route } from './route.ts';

type ConnectionFault = Extract<Interference, { kind: 'connection' }>;

/** What happens to a packet that arrives. A reset comes in its place, or just after it. */
export type PacketFate = 'pass' | 'hold' | 'reset-before' | 'reset-after';

/** The first data on a link always resets its connection, and later data with a chance in this range. */
const resetChance = { min: 1 / 64, max: 1 / 4 } as const;
/** How long a sender goes on writing to a connection that will be overtaken. */
const overtakeNs = { min: MS, max: 200 * MS } as const;

/** A `connection` fault in force: it holds or resets the connections on some links. */
export class ConnectionTrouble {
  readonly #world: World;
  readonly #variant: ConnectionFault['variant'];
  readonly #rng: Rng;
  readonly #resetChance: number;
  readonly #routes: readonly Route[];
  /** The receiving ends that it has held or reset, and the links of those. */
  readonly #hit = new Set<ConnectionEnd>();
  readonly #hitRoutes = new Set<Route>();
  #hasEnded = false;

  constructor(world: World, { variant, links, seed }: ConnectionFault) {
    this.#world = world;
    this.#variant = variant;
    this.#rng = seededRng(seed);
    this.#resetChance = drawBetween(this.#rng, resetChance);
    this.#routes = grudgeLinks(links).map(({ from, to }) => world.network.route(world.named(from), world.named(to)));
    for (const route of this.#routes) route.troubles.add(this);
  }

  /** Decides about the next packet for `receiver`, which has come over `route`. */
  fateOf(receiver: ConnectionEnd, route: Route, kind: PacketKind): PacketFate {
    if (this.#variant === 'hold') return this.#strike(receiver, route, 'hold');
    if (!this.#resets && this.#hit.has(receiver)) return 'hold';
    if (kind !== 'DATA' || receiver.isClosed) return 'pass';
    const isFirst = !this.#hitRoutes.has(route);
    const isOpen = route.isOpen(receiver.peer.address, receiver.address);
    if (this.#variant === 'reset') {
      const isReset = isOpen && (isFirst || this.#rng.fraction() < this.#resetChance);
      return isReset ? this.#strike(receiver, route, this.#rng.pick(['reset-before', 'reset-after'])) : 'pass';
    }
    if (!isFirst) return 'pass';
    if (this.#variant === 'lose') return isOpen ? this.#strike(receiver, route, 'reset-before') : 'pass';
    if (this.#variant === 'overtake') {
      const delayNs = Math.round(drawBetween(this.#rng, overtakeNs));
      this.#world.agenda.after(delayNs, () => this.#hasEnded || receiver.peer.sever());
    }
    return this.#strike(receiver, route, 'hold');
  }

  /** It looks at the connections themselves. */
  effect(): InterferenceEffect {
    const hit = [...this.#hit].filter((end) => (this.#resets ? end.isClosed : end.hasBeenHeld));
    const [first] = hit;
    return {
      hits: hit.length,
      first: first === undefined ? null : `from ${first.peer.host.name} to ${first.host.name}`,
      left: this.#routes.filter(({ troubles }) => troubles.has(this)).length + hit.filter((end) => end.isHeld).length,
    };
  }

  /** All that was held arrives now. */
  end(): void {
    this.#hasEnded = true;
    for (const route of this.#routes) route.troubles.delete(this);
    for (const receiver of this.#hit) receiver.release();
  }

  get #resets(): boolean {
    return this.#variant === 'reset' || this.#variant === 'lose';
  }

  #strike(receiver: ConnectionEnd, route: Route, fate: PacketFate): PacketFate {
    this.#hit.add(receiver);
    this.#hitRoutes.add(route);
    return fate;
  }
}
