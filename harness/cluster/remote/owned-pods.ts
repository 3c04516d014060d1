import { isDeepStrictEqual } from 'node:util';
import * as z from 'zod/mini';
import { errorLine, OperatingError, UsageError, waitUntil } from '#foundation';
import type { ImageSource } from '#interfaces';
import type { NodeWish, OfferedImage, PodApi, PodReply, RunningPod } from '../kubernetes/pod-api.ts';
import { wishedPod } from '../kubernetes/wished-pod.ts';
import type { ClusterImages } from './cluster-images.ts';
import type { LeasedJob } from './leased-job.ts';
import { type ListedPod, podState } from './pod-state.ts';
import { refused } from './refused.ts';
import { capabilityRefusal } from './rights.ts';

type Parts = Readonly<{
  job: LeasedJob;
  images: Pick<ClusterImages, 'offer' | 'missing'>;
  /** The images that the command may need, beside that of Ballotproof. */
  sources: readonly ImageSource[];
  /** The most nodes at the same time. */
  nodesMax: number;
  say(line: string): void;
  signal: AbortSignal;
}>;

/** A cluster may have to add a host, and pull the images. */
const startTimeoutMs = 600_000;
const removeTimeoutMs = 20_000;
/** After this time the user hears why a pod waits. */
const patienceMs = 20_000;

/** The pods of one Job. This machine writes their specifications, and no other pod or image can be named. */
export class OwnedPods implements PodApi {
  readonly #parts: Parts;
  readonly #refusals = new Map<string, Promise<string | null>>();
  /** The pods of nodes that may exist. */
  readonly #names = new Set<string>();

  constructor(parts: Parts) {
    this.#parts = parts;
  }

  async image(asked: unknown): Promise<OfferedImage> {
    const { images, sources } = this.#parts;
    const isAsked = (source: unknown): boolean => isDeepStrictEqual(JSON.parse(JSON.stringify(source)), asked);
    const source = ['ballotproof' as const, ...sources].find(isAsked);
    if (source === undefined) throw refused(`the image ${JSON.stringify(asked)}, which the command does not name`);
    return images.offer(source);
  }

  async create(wishes: readonly AskedNode[]): Promise<readonly RunningPod[]> {
    const { job, nodesMax } = this.#parts;
    if (job.whyOpen !== null && wishes.some(({ reachesOutside }) => !reachesOutside))
      throw new UsageError(
        `the nodes could reach real servers: ${job.whyOpen.replace(/\.$/, '')}. Get that right, or write "reachesOutside: true" in the definition.`,
      );
    const holder = await this.image('ballotproof');
    const pods = await Promise.all(
      wishes.map(async (wish) => {
        const upgraded = wish.upgrade === null ? null : await this.image(wish.upgrade);
        return wishedPod(wish, { holder, first: await this.image(wish.image), upgraded });
      }),
    );
    if (this.#names.size + pods.length > nodesMax) throw refused(`more than ${nodesMax} nodes at the same time`);
    for (const { name } of pods) this.#names.add(name);
    await job.kubectl.create(pods.map((pod) => job.pod(pod)));
    return this.running((listed) =>
      pods.map(({ name }) => listed.find((pod) => pod.metadata.name === `${job.name}-${name}`) ?? null),
    );
  }

  /** Waits until the chosen pods run. Null: that pod is lost; undefined: it is still to come. @throws UsageError, OperatingError */
  async running(
    choose: (listed: readonly ListedPod[]) => readonly (ListedPod | null | undefined)[],
  ): Promise<readonly RunningPod[]> {
    const { job, images, say, signal } = this.#parts;
    let running = [] as RunningPod[];
    let obstacle = '';
    let sayAtMs = performance.now() + patienceMs;
    const allRun = async (): Promise<boolean> => {
      const chosen = choose(await job.pods());
      running = [];
      for (const pod of chosen) {
        if (pod === null) throw new OperatingError('POD_LOST', `a pod of ${job.name} was deleted before it started.`);
        const state =
          pod === undefined ? ({ kind: 'waiting', reason: 'the Job has not created it' } as const) : podState(pod);
        if (state.kind === 'running') running.push(state.pod);
        else
          obstacle = `pod ${pod?.metadata.name ?? `of ${job.name}`} does not run: ${state.reason.replace(/\.$/, '')}`;
        if (state.kind === 'lacks-image') throw images.missing(state.reason);
        if (state.kind === 'refused') throw new UsageError(`${obstacle}. Check the image.`);
        if (state.kind === 'failed') throw new OperatingError('POD_LOST', `${obstacle}.`);
      }
      if (running.length === chosen.length) return true;
      if (performance.now() > sayAtMs) say(`waiting, because ${obstacle}`);
      if (performance.now() > sayAtMs) sayAtMs += 3 * patienceMs;
      return false;
    };
    if (await waitUntil(allRun, { timeoutMs: startTimeoutMs, everyMs: 500, pauseShare: 0.1, signal })) return running;
    throw new OperatingError('POD_LOST', `after ${startTimeoutMs / 60_000} minutes, ${obstacle}.`);
  }

  async remove(names: readonly string[]): Promise<void> {
    const { job } = this.#parts;
    const own = names.filter((name) => this.#names.has(name)).map((name) => `${job.name}-${name}`);
    if (own.length === 0) return;
    await job.kubectl.run(['delete', 'pod', '--wait=false', '--ignore-not-found', ...own]);
    for (const name of names) this.#names.delete(name);
    // The pod of a lost host stays in the list. The cluster removes it with the host.
    const areGone = async (): Promise<boolean> =>
      !(await job.pods()).some(({ metadata }) => own.includes(metadata.name));
    await waitUntil(areGone, { timeoutMs: removeTimeoutMs, everyMs: 500 });
  }

  async refusedCapabilities(names: readonly string[]): ReturnType<PodApi['refusedCapabilities']> {
    const { kubectl } = this.#parts.job;
    for (const name of names) if (!this.#refusals.has(name)) this.#refusals.set(name, capabilityRefusal(kubectl, name));
    const reasons = await Promise.all(names.map(async (name) => [name, await this.#refusals.get(name)] as const));
    return Object.fromEntries(reasons.flatMap(([name, reason]) => (reason ? [[name, reason]] : [])));
  }

  /** Answers a `PodCall`. `keep` copies a run. Never rejects. */
  async answer(message: Readonly<Record<string, unknown>>, keep: (run: string) => Promise<void>): Promise<PodReply> {
    const id = Number(message['id']);
    try {
      const call = checkedCall(message);
      if (call.method === 'keep') return { id, result: await keep(call.argument) };
      if (call.method === 'image') return { id, result: await this.image(call.argument) };
      if (call.method === 'create') return { id, result: await this.create(call.argument) };
      return { id, result: await this[call.method](call.argument) };
    } catch (error) {
      return {
        id,
        error: { code: error instanceof OperatingError ? error.code : 'KUBERNETES_FAILED', message: errorLine(error) },
      };
    }
  }
}

const name = z.string().check(z.regex(/^[a-z\d][a-z\d-]{0,31}$/));
const capability = z.enum(['NET_ADMIN', 'SYS_PTRACE', 'MKNOD']);

const nodeWish = z.strictObject({
  cluster: name,
  node: name,
  tokenHash: z.string().check(z.regex(/^[\da-f]{64}$/)),
  image: z.unknown(),
  upgrade: z.unknown(),
  files: z.array(z.string()),
  isConfined: z.boolean(),
  capabilities: z.array(z.enum(['NET_ADMIN', 'SYS_PTRACE'])),
  hasTunnel: z.boolean(),
  reachesOutside: z.boolean(),
});

/** A `NodeWish` whose images are not checked yet. */
type AskedNode = Omit<NodeWish, 'image' | 'upgrade'> & Readonly<{ image?: unknown; upgrade?: unknown }>;

type CheckedCall =
  | Readonly<{ method: 'image'; argument?: unknown }>
  | Readonly<{ method: 'create'; argument: readonly AskedNode[] }>
  | Readonly<{ method: 'remove' | 'refusedCapabilities'; argument: readonly string[] }>
  | Readonly<{ method: 'keep'; argument: string }>;

const call = z.discriminatedUnion('method', [
  z.object({ method: z.literal('image'), argument: z.unknown() }),
  z.object({ method: z.literal('create'), argument: z.array(nodeWish) }),
  z.object({ method: z.literal('remove'), argument: z.array(z.string()) }),
  z.object({ method: z.literal('refusedCapabilities'), argument: z.array(capability) }),
  z.object({ method: z.literal('keep'), argument: z.string() }),
]);

/** The `PodCall` in a message of the controller. @throws OperatingError POD_REFUSED */
function checkedCall(message: unknown): CheckedCall {
  const { data } = call.safeParse(message);
  if (data === undefined) throw refused('a call that no controller makes');
  return data;
}
