import { imageArchitecture, UsageError } from '#foundation';
import type { ImageSource, System } from '#interfaces';
import { dockerCommand } from '../docker/docker-command.ts';
import { type Engine, findEngine, isEngine } from '../docker/engine.ts';
import { heldImage } from '../docker/held-image.ts';
import { ensureNodeImage } from '../docker/node-image.ts';
import { tunnelPackages } from '../docker/relay/relayed-links.ts';
import { pulledImage, systemImage } from '../docker/system-image.ts';
import { eachImage, imageSources } from '../images/each-image.ts';
import { isArchive } from '../images/image-name.ts';
import { imageSettings } from '../images/image-settings.ts';
import type { PodApi } from '../kubernetes/pod-api.ts';
import type { ClusterAccess } from './kubectl.ts';

type Source = Parameters<PodApi['image']>[0];
type Offered = ReturnType<PodApi['image']>;
type Parts = ClusterAccess & Readonly<{ store: string; say(line: string): void; signal: AbortSignal }>;

/** What the controller, the clients, the holders and the tunnels need beside Node. */
const tools = ['busybox-static', 'iptables', 'libfaketime', 'libatomic1', 'python3', 'curl', ...tunnelPackages];

/** Builds images in the local engine, and pushes them to the registry. Without one, the hosts have to have them. */
export class ClusterImages {
  readonly #engine: Engine;
  readonly #parts: Parts;
  readonly #offered = new Map<string, Offered>();
  readonly #names = new Set<string>();

  private constructor(engine: Engine, parts: Parts) {
    this.#engine = engine;
    this.#parts = parts;
  }

  /** @throws UsageError */
  static async open(parts: Parts): Promise<ClusterImages> {
    const { registry } = parts;
    if (registry !== undefined && !/^[a-z\d][\w.:/-]*$/i.test(registry))
      throw new UsageError(`--registry takes a name such as registry.example/team, not "${registry}".`);
    const found = await findEngine();
    if (isEngine(found)) return new ClusterImages(found, parts);
    throw new UsageError(`the images of the pods are built with Docker, but ${found.reason}. ${found.remedy}`);
  }

  /** As Kubernetes names it. */
  get architecture(): string {
    return imageArchitecture(this.#engine.architecture);
  }

  /** As in `PodApi.image`. Each source is built once. */
  offer(source: Source, system = 'the system'): Offered {
    const key = JSON.stringify(source);
    const offered = this.#offered.get(key) ?? this.#build(source, system);
    this.#offered.set(key, offered);
    return offered;
  }

  /** Offers all images of a system at once, so that `missing` names them together. */
  async offerAll(system: System): Promise<void> {
    for (const sources of [imageSources(system.container), system.upgrade?.images])
      await eachImage(system, sources, (source, { owner }) => this.offer(source, owner));
  }

  /** The error for a pod that cannot get its image. */
  missing(reason: string): UsageError {
    const save = `docker save -o images.tar ${[...this.#names].join(' ')}`;
    const remedy =
      this.#parts.registry === undefined
        ? `Add --registry, or load the result of this command into every host: ${save}`
        : 'Give the default service account of the namespace an imagePullSecret for the registry.';
    return new UsageError(`${reason}. ${remedy}`);
  }

  async #build(source: Source, system: string): Offered {
    const { registry, signal, say } = this.#parts;
    await using built = source === 'ballotproof' ? await this.#ownImage() : await this.#image(source, system);
    const image = this.#engine.docker.getImage(built.id);
    const { Id, Config } = await image.inspect();
    const settings = imageSettings({ config: Config } as Parameters<typeof imageSettings>[0]);
    if (registry === undefined && source !== 'ballotproof' && 'name' in source && !isArchive(source.name)) {
      this.#names.add(source.name);
      return { image: source.name, imagePullPolicy: 'IfNotPresent', settings };
    }
    // No host may pull a name without a registry, because anybody could publish it.
    const repository = `${registry?.replace(/\/$/, '') ?? 'localhost'}/ballotproof`;
    const tag = Id.replace(/^\w+:/, '').slice(0, 16);
    const name = `${repository}:${tag}`;
    await using _ = await heldImage(this.#engine.docker, { repository, tag }, async (hold) => {
      await image.tag({ repo: repository, tag: hold.slice(repository.length + 1) });
    });
    this.#names.add(name);
    if (registry === undefined) return { image: name, imagePullPolicy: 'Never', settings };
    say(`pushing ${name} ...`);
    const cause = await dockerCommand(this.#engine, ['push', name], signal);
    if (cause === null) return { image: name, imagePullPolicy: 'IfNotPresent', settings };
    throw new UsageError(`${name} cannot be pushed: ${cause}. Check --registry, and run "docker login".`);
  }

  async #ownImage(): ReturnType<typeof systemImage> {
    const { baseImage, say, signal } = this.#parts;
    const base =
      baseImage === undefined ? undefined : await pulledImage(this.#engine, baseImage, { announce: say, signal });
    await using withTools = await this.#image({ packages: tools }, 'the pods', base);
    const announce = (): void => say('building the image of the controller (needed once for these sources) ...');
    return {
      id: await ensureNodeImage(this.#engine, announce, signal, withTools.id),
      [Symbol.asyncDispose]: async () => {},
    };
  }

  #image(source: ImageSource, system: string, base?: string): ReturnType<typeof systemImage> {
    const { store, say: announce, signal } = this.#parts;
    return systemImage(this.#engine, { system, source, store, base, announce }, signal);
  }
}
