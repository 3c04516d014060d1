import { readFile } from 'node:fs/promises';
import { OperatingError, UsageError } from '#foundation';
import type {
  ClusterNode,
  ContainerSetup,
  Endpoint,
  Exit,
  NodeAddress,
  NodeFile,
  StartOccasion,
  System,
} from '#interfaces';
import { roleOfNode } from '#nemesis';
import { ask } from '#simulator';
import { withAssertionVariables } from '../assertion-files.ts';
import { variantKey } from '../compose/service-variants.ts';
import type { NodeDriver, Started, StopRule } from '../drivers.ts';
import { FollowingEndpoint } from '../following-endpoint.ts';
import { stopSignalOf } from '../images/image-settings.ts';
import { progressIn } from '../revival.ts';
import type { ControllerEvents } from './controller-events.ts';
import type { Additions, SupervisedContainer } from './supervised-container.ts';
import { SupervisedDriver } from './supervised-driver.ts';

export type ImageDriverParts = Readonly<{
  container: SupervisedContainer;
  system: System;
  setup: ContainerSetup;
  events: ControllerEvents;
}>;

const scriptTimeoutMs = 30_000;

/** A simulated node that runs an image, as its definition or its Compose file says. */
export class ImageDriver extends SupervisedDriver {
  readonly kind: 'container' | 'external';
  readonly container: SupervisedContainer;
  readonly restartTimeoutMs?: number;
  readonly recreate?: NonNullable<NodeDriver['recreate']>;
  readonly #parts: ImageDriverParts;
  readonly #place: ClusterNode;
  #runsOwnCommand = true;
  #hasStarted = false;

  constructor(parts: ImageDriverParts) {
    const { container, system, setup, events } = parts;
    const { name, address, image, restart } = container.service;
    super(name, events);
    this.#parts = parts;
    this.container = container;
    this.kind = 'compose' in setup.image ? 'external' : 'container';
    this.#place = { name, index: system.nodes.indexOf(name), address, all: system.nodes, hasShell: image.hasShell };
    if (restart !== null) this.restartTimeoutMs = 15_000;
    if (this.kind === 'external') this.recreate = async () => container.recreate();
    container.install(this.#additions());
  }

  get address(): NodeAddress {
    const { hostname, aliases, published, image } = this.container.service;
    return {
      node: this.node,
      client: { host: this.container.address, port: 0 },
      adminPort: null,
      ...(this.kind === 'external' && { ports: image.settings.ports, aliases: [hostname, ...aliases], published }),
    };
  }

  connect(address: () => NodeAddress): Endpoint {
    const { system } = this.#parts;
    return new FollowingEndpoint({ node: this.node, address, connect: (at) => system.connect(at), keyPrefix: '' });
  }

  /** A service of a Compose file runs already at its first start, and after a restart by its policy. */
  async start(occasion: () => Promise<StartOccasion>): Promise<Started> {
    const { container } = this;
    const why = await occasion();
    if (roleOfNode(this.#parts.system, this.node)?.restarts === true) container.dropPolicy();
    // After a crash in the first start, `why` is `first` again.
    const isVeryFirst = why === 'first' && !this.#hasStarted;
    this.#hasStarted = true;
    if (container.exited !== null && (isVeryFirst || ask('life', this.node) !== null))
      return { exited: container.exited };
    const start = {
      node: this.node,
      installation: { node: '', sources: '' },
      ...this.files.forStart,
      mayEndFile: this.files.mayEnd,
      peers: {},
    };
    const script = this.kind === 'external' ? null : this.#parts.setup.script(this.#place, why, start);
    this.#runsOwnCommand = script === null;
    return {
      exited: container.start(typeof script === 'string' ? this.#inShell(script, '"command" is one string') : script),
    };
  }

  /** Starts `once` in place of the node. */
  startOnce(): Promise<Exit> {
    return this.container.start(this.#inShell(this.#parts.setup.once?.(this.#place) ?? '', '"once" is a script'));
  }

  override signal(name: NodeJS.Signals): void {
    if (name === 'SIGKILL') this.container.hold();
    super.signal(name);
  }

  /** The signal of an image is meant for its own command. */
  async stopRule(): Promise<StopRule> {
    const { image, service } = this.container;
    return {
      signal: this.#runsOwnCommand ? stopSignalOf(image.settings.stopSignal) : undefined,
      graceMs: service.stopGraceMs,
    };
  }

  async stop(): Promise<void> {
    this.container.hold();
    this.signal((await this.stopRule()).signal ?? 'SIGTERM');
  }

  async reconfigure(): Promise<void> {
    this.container.install(this.#additions());
  }

  override async erase(next?: 'first' | 'kept'): Promise<void> {
    await super.erase(next);
    this.container.install(this.#additions(), { isNew: true });
  }

  async unusedVolumes(): Promise<readonly string[]> {
    const paths = this.container.service.renewal?.promised ?? [];
    return paths.some((path) => ask('hasNewFile', this.node, path)) ? [] : paths;
  }

  async hasFirstImage(): Promise<boolean> {
    return this.container.image.id === this.container.service.image.id;
  }

  expectEnd(isExpected: boolean): void {
    this.files.expectEnd(isExpected);
  }

  async runBeside(script: string): Promise<string> {
    if (ask('life', this.node) === null)
      throw new OperatingError('SCRIPT_FAILED', `a script cannot run in ${this.node}, which is down.`);
    return this.container.run(this.#inShell(script, 'a fault runs a script'), scriptTimeoutMs, 'a fault script');
  }

  async progress(timeoutMs: number): Promise<number | null> {
    const script = this.#parts.setup.progressScript(this.#place);
    if (script === null) return null;
    const words = this.#inShell(`{ ${script}\n} 2>/dev/null; true`, '"progress" is a script');
    return progressIn(await this.container.run(words, timeoutMs, '"progress"').catch(() => ''));
  }

  async listening(): Promise<Readonly<{ host: string; ports: readonly number[] }>> {
    return { host: this.address.client.host, ports: await this.openPorts() };
  }

  readFile({ inContainer }: NodeFile): Promise<Buffer> {
    return readFile(ask('pathOf', this.node, inContainer));
  }

  #additions(): Additions {
    const { system, setup, container } = this.#parts;
    const { upgrade, variants } = container.service;
    const variant = variants?.[variantKey(setup.variables?.next(this.node) ?? {})];
    const image =
      variant ?? (system.upgrade?.nodes.has(this.node) === true ? upgrade : null) ?? container.service.image;
    // The services of a set-up have a folder in it already.
    const own = system.services === undefined ? undefined : image.settings.variables['ANTITHESIS_OUTPUT_DIR'];
    const folder = own ?? this.files.assertions;
    if (this.kind === 'external')
      return { image, files: {}, variables: withAssertionVariables(folder, image.settings.variables) };
    return {
      image,
      files: setup.files(this.#place),
      variables: withAssertionVariables(folder, setup.environment(this.#place)),
    };
  }

  /** @throws UsageError */
  #inShell(script: string, why: string): readonly string[] {
    if (this.container.image.hasShell) return ['/bin/sh', '-c', script];
    throw new UsageError(
      `${this.#parts.system.name}: ${why}, but the image of ${this.node} has no /bin/sh. Use a list, or an image with a shell.`,
    );
  }
}
