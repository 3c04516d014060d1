import { SystemClock, waitUntil } from '#foundation';
import type { WatchedService } from '#interfaces';
import type { HttpAnswer } from '../yaml/answer-part.ts';
import { HttpConnection } from '../yaml/http-connection.ts';

/** A `GET`. `status` null: it got no answer. `reaches`: the other containers that get data because of it. */
export type TriedRequest = Readonly<{ port: number; path: string; status: number | null; reaches: readonly string[] }>;

/** `host`: the header. */
type Target = Readonly<{ name: string; address: string; port: number; host: string; paths: readonly string[] }>;
type Context = Readonly<{ others: readonly WatchedService[]; patienceMs: number; signal: AbortSignal }>;

/** The packets on a link during some requests, and during a pause of the same length after them, for each round. */
export type Samples = Readonly<{ busy: number[]; idle: number[] }>;

/** A healthy service may answer with a redirect, or with 401 or 404. */
export const statusBelow: number = 500;

const notImplemented = 501;
const answerMs = 10_000;
/** A service may pass a request on just after its answer. */
const echoMs = 10;
const rounds = 6;
const requestsPerRound = 3;
const redirectsMax = 4;
/** If one path works, the others get only this long to follow. */
const laggardMs = 15_000;

/** Asks for each path, and for those to which the service redirects. */
export async function tryRequests(
  target: Target,
  { others, patienceMs, signal }: Context,
): Promise<readonly TriedRequest[]> {
  const clock = new SystemClock();
  const paths = [...target.paths];
  const tried: TriedRequest[] = [];
  for (const path of paths) {
    const answers: (HttpAnswer | null)[] = [];
    const isAnswered = async (): Promise<boolean> => {
      answers.unshift(await get(target, path, tried.length === 0 ? patienceMs : answerMs));
      return (answers[0]?.status ?? statusBelow) < statusBelow || answers[0]?.status === notImplemented;
    };
    const limitMs = tried.some(({ status }) => status !== null && status < statusBelow) ? laggardMs : patienceMs;
    await waitUntil(isAnswered, { timeoutMs: limitMs - clock.nowNs() / 1e6, everyMs: 1000, signal });
    const status = answers[0]?.status ?? null;
    const next = ownPath(answers[0]?.headers['location'], target, path);
    const goesOn = next !== null && !paths.includes(next) && paths.length < target.paths.length + redirectsMax;
    if (goesOn) paths.splice(tried.length + 1, 0, next);
    const isWorthIt = !goesOn && status !== null && status < (tried.length === 0 ? statusBelow : 400);
    const reaches = isWorthIt ? await reachedBy(target, path, { others, signal }) : [];
    tried.push({ port: target.port, path, status, reaches });
    if (status !== null && status < 300 && reaches.length === others.length) break; // no path can be better
  }
  return tried;
}

/** Whether the requests have caused traffic. Heartbeats and polls fall into the pauses as often as into the requests. Pure. */
export function isCaused({ busy, idle }: Samples): boolean {
  const [, usual = 0] = idle.toSorted((a, b) => b - a);
  return busy.filter((packets) => packets > usual).length >= busy.length - 1;
}

/** It follows the links from the asked container, so the traffic of a busy worker does not hide that of the request. */
async function reachedBy(
  target: Target,
  path: string,
  { others, signal }: Omit<Context, 'patienceMs'>,
): Promise<readonly string[]> {
  const clock = new SystemClock();
  const links = [target, ...others].flatMap(({ name: from }) =>
    others.map(({ name: to }, index) => ({ from, to, index, busy: [] as number[], idle: [] as number[] })),
  );
  const count = () => Promise.all(others.map((one) => one.received()));
  let before = await count();
  const note = async (kind: keyof Samples): Promise<void> => {
    const now = await count();
    for (const { from, index, [kind]: samples } of links)
      samples.push((now[index]?.get(from) ?? 0) - (before[index]?.get(from) ?? 0));
    before = now;
  };
  for (let round = 0; round < rounds; round++) {
    const beganNs = clock.nowNs();
    for (let sent = 0; sent < requestsPerRound; sent++) await get(target, path);
    // The rounds differ in length, so that no poll keeps step with them.
    await clock.sleep(echoMs + round, signal);
    const tookMs = Math.ceil((clock.nowNs() - beganNs) / 1e6);
    await note('busy');
    if (links.every(({ from, busy }) => from !== target.name || busy[0] === 0)) return [];
    await clock.sleep(tookMs, signal);
    await note('idle');
  }
  const reached = new Set([target.name]);
  for (const name of reached) for (const link of links) if (link.from === name && isCaused(link)) reached.add(link.to);
  return [...reached].slice(1);
}

function get({ address, port, host }: Target, path: string, limitMs = answerMs): Promise<HttpAnswer | null> {
  const connection = new HttpConnection(null);
  const request = { host: address, port, method: 'GET', target: path, headers: { Host: host }, body: null };
  return connection
    .send(request, { isSent: false, from: null, status: null }, limitMs)
    .catch(() => null)
    .finally(() => connection.close());
}

/** The path of a redirect, which is then asked of the same container. A service often knows itself by its public name. */
function ownPath(location: unknown, { address }: Target, from: string): string | null {
  const base = `http://${address}${from}`;
  if (typeof location !== 'string' || !URL.canParse(location, base)) return null;
  const { pathname, search } = new URL(location, base);
  return `${pathname}${search}`;
}
