import { SystemClock, waitUntil } from '#foundation';
import type { WatchedService } from '#interfaces';
import type { HttpAnswer } from '../yaml/answer-part.ts';
import { HttpConnection } from '../yaml/http-connection.ts';

/** A `GET`. `status` null: it got no answer. `reaches`: the other containers that get data because of it. */
export type TriedRequest = Readonly<{ port: number; path: string; status: number | null; reaches: readonly string[] }>;

/** `host`: the header. */
type Target = Readonly<{ address: string; port: number; host: string; paths: readonly string[] }>;
type Context = Readonly<{ others: readonly WatchedService[]; patienceMs: number; signal: AbortSignal }>;

/** The bytes that a container has got during each request, and during a pause of the same length after it. */
export type Samples = Readonly<{ busy: number[]; idle: number[] }>;

/** A healthy service may answer with a redirect, or with 401 or 404. */
export const statusBelow: number = 500;

const answerMs = 10_000;
/** A service may pass a request on just after its answer. */
const echoMs = 10;
const rounds = 8;
const redirectsMax = 4;
/** If one path works, the others get only this long to follow. */
const laggardMs = 15_000;

/** Asks for each path, and for those to which the service redirects. */
export async function tryRequests(
  target: Target,
  { others, patienceMs, signal }: Context,
): Promise<readonly TriedRequest[]> {
  const clock = new SystemClock();
  const paths = new Set(target.paths);
  const tried: TriedRequest[] = [];
  for (const path of paths) {
    const answers: (HttpAnswer | null)[] = [];
    const works = async (): Promise<boolean> => {
      answers.unshift(await get(target, path));
      return (answers[0]?.status ?? statusBelow) < statusBelow;
    };
    const limitMs = tried.some(({ status }) => status !== null && status < statusBelow) ? laggardMs : patienceMs;
    await waitUntil(works, { timeoutMs: limitMs - clock.nowNs() / 1e6, everyMs: 1000, signal });
    const status = answers[0]?.status ?? null;
    const next = ownPath(answers[0]?.headers['location'], target, path);
    if (next !== null && paths.size < target.paths.length + redirectsMax) paths.add(next);
    const isWorthIt = status !== null && status < statusBelow && (status < 400 || tried.length === 0);
    const reaches = isWorthIt ? await reachedBy(() => get(target, path), others, signal) : [];
    tried.push({ port: target.port, path, status, reaches });
  }
  return tried;
}

/** Whether the requests have caused traffic. Heartbeats and polls fall into the pauses as often as into the requests. Pure. */
export function isCaused({ busy, idle }: Samples): boolean {
  const [, usual = 0] = idle.toSorted((a, b) => b - a);
  const raised = busy.filter((bytes) => bytes > usual).length;
  // A proxy may give each replica only some of the requests.
  return idle.every((bytes) => bytes === 0) ? raised >= busy.length / 3 : raised >= busy.length - 1;
}

async function reachedBy(
  request: () => Promise<unknown>,
  others: readonly WatchedService[],
  signal: AbortSignal,
): Promise<readonly string[]> {
  const clock = new SystemClock();
  const samples = others.map((): Samples => ({ busy: [], idle: [] }));
  const count = (): Promise<number[]> => Promise.all(others.map(async (one) => (await one.contacts()).receivedBytes));
  let before = await count();
  const note = async (kind: keyof Samples): Promise<void> => {
    const now = await count();
    for (const [index, bytes] of now.entries()) samples[index]?.[kind].push(bytes - (before[index] ?? 0));
    before = now;
  };
  for (let round = 0; round < rounds; round++) {
    const beganNs = clock.nowNs();
    await request();
    // The rounds differ in length, so that no poll keeps step with them.
    await clock.sleep(echoMs + round, signal);
    const tookMs = Math.ceil((clock.nowNs() - beganNs) / 1e6);
    await note('busy');
    if (round === 1 && samples.every(({ busy }) => busy.every((bytes) => bytes === 0))) return [];
    await clock.sleep(tookMs, signal);
    await note('idle');
  }
  return samples.flatMap((one, index) => (isCaused(one) ? (others[index]?.name ?? []) : []));
}

function get({ address, port, host }: Target, path: string): Promise<HttpAnswer | null> {
  const connection = new HttpConnection(null);
  const request = { host: address, port, method: 'GET', target: path, headers: { Host: host }, body: null };
  return connection
    .send(request, { isSent: false, from: null, status: null }, answerMs)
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
