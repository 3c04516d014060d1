import { NotConnected } from '../definition.ts';
import { NoAnswer } from './http-connection.ts';

/** `isSilent`: a request has timed out, and none was answered since. `tookMs`: the latest answer to each kind of request. */
type Server = { waiting: number; isSilent: boolean; readonly tookMs: Map<string, number> };

/** `isOwn`: it goes to the client's own node. */
export type Visit = Readonly<{ address: string; kind: string; isOwn: boolean }>;

const patienceMsMin = 1000;
/** A slow server gets this many times the time of its latest answer. */
const slowFactor = 3;

/**
 * Decides how long a client waits for another node than its own. Without a limit, all clients would wait for a paused leader during the
 * whole fault, and none would try its successor. All sessions of a run share it.
 */
export class HttpPatience {
  readonly #servers = new Map<string, Server>();
  readonly #nowMs: () => number;

  constructor(nowMs: () => number = () => performance.now()) {
    this.#nowMs = nowMs;
  }

  /**
   * Calls `send` with its time limit; null: that of the operation. One client at a time waits for a silent server without a limit, so
   * that a server which is only slow gets to answer. @throws NotConnected for the others, without calling `send`
   */
  async visit<T>({ address, kind, isOwn }: Visit, send: (limitMs: number | null) => Promise<T>): Promise<T> {
    const server = this.#servers.get(address) ?? { waiting: 0, isSilent: false, tookMs: new Map<string, number>() };
    this.#servers.set(address, server);
    if (!isOwn && server.isSilent && server.waiting > 0) throw new NotConnected(`${address} does not answer`);
    const limitMs = Math.max(patienceMsMin, Math.ceil(slowFactor * (server.tookMs.get(kind) ?? 0)));
    const startMs = this.#nowMs();
    server.waiting += 1;
    try {
      const answer = await send(isOwn || server.isSilent ? null : limitMs);
      server.isSilent = false;
      server.tookMs.set(kind, this.#nowMs() - startMs);
      return answer;
    } catch (error) {
      if (error instanceof NoAnswer) server.isSilent = true;
      throw error;
    } finally {
      server.waiting -= 1;
    }
  }
}
