import { type ChildProcessWithoutNullStreams, spawn } from 'node:child_process';
import { execa } from 'execa';
import { OperatingError, UsageError } from '#foundation';

/** The options that name the cluster, as unchecked text. */
export type ClusterAccess = Readonly<Partial<Record<'namespace' | 'context' | 'registry' | 'baseImage', string>>>;

const timeoutMs = 120_000;

/** The user's `kubectl`, bound to one context and one namespace. */
export class Kubectl {
  readonly context: string;
  readonly namespace: string;
  readonly #options: readonly string[];

  /** `context`: empty in a pod, where `kubectl` uses the service account. */
  private constructor(context: string, namespace: string) {
    this.context = context || 'of this pod';
    this.namespace = namespace;
    this.#options = [`--namespace=${namespace}`, ...(context === '' ? [] : [`--context=${context}`])];
  }

  /** Keeps the current context, even if the user chooses another one later. @throws UsageError */
  static async open({ namespace, context }: ClusterAccess): Promise<Kubectl> {
    if (namespace === undefined)
      throw new UsageError('Kubernetes needs a namespace for the pods: add --namespace NAME.');
    if (!/^[a-z\d](?:[a-z\d-]{0,61}[a-z\d])?$/.test(namespace))
      throw new UsageError(`--namespace takes a name of lowercase letters, digits and "-", not "${namespace}".`);
    const current = await execa('kubectl', ['config', 'current-context'], { reject: false, timeout: timeoutMs });
    if (current.code === 'ENOENT')
      throw new UsageError(
        'the "kubectl" command is not on the PATH. Install it (https://kubernetes.io/docs/tasks/tools).',
      );
    if (context === undefined && current.failed && process.env['KUBERNETES_SERVICE_HOST'] === undefined)
      throw new UsageError(`kubectl names no cluster (${lastLine(current.stderr)}). Set KUBECONFIG, or add --context.`);
    return new Kubectl(context ?? current.stdout.trim(), namespace);
  }

  /** Returns the output. `input` goes to the command as JSON. @throws UsageError if the cluster refuses, otherwise OperatingError */
  async run(args: readonly string[], input?: object): Promise<string> {
    const { failed, stdout, stderr, timedOut } = await execa('kubectl', [...this.#options, ...args], {
      input: input === undefined ? '' : JSON.stringify(input),
      detached: true, // Ctrl-C must not end it, because the run is still healed and removed
      timeout: timeoutMs,
      reject: false,
    });
    if (!failed) return stdout;
    throw this.error(timedOut ? `no response within ${timeoutMs / 1000} s` : stderr);
  }

  /** Creates objects, or only asks whether it may. Returns them as the cluster has stored them. */
  async create<Created>(
    items: readonly object[],
    { isDryRun = false }: Readonly<{ isDryRun?: boolean }> = {},
  ): Promise<readonly Created[]> {
    // The server validates anyway, and kubectl would first download the schemas.
    const args = [
      'create',
      '--filename=-',
      '--validate=false',
      '--output=json',
      ...(isDryRun ? ['--dry-run=server'] : []),
    ];
    const printed = await this.run(args, { apiVersion: 'v1', kind: 'List', items });
    return printed.split(/^(?=\{)/m).flatMap((text) => {
      const object = JSON.parse(text) as Created & Readonly<{ items?: readonly Created[] }>;
      return object.items ?? [object];
    });
  }

  /** Starts a program in a pod, with pipes for its standard streams. */
  exec(pod: string, command: readonly string[]): ChildProcessWithoutNullStreams {
    const child = spawn('kubectl', [...this.#options, 'exec', '--quiet', '--stdin', pod, '--', ...command], {
      detached: true,
    });
    child.stdin.on('error', () => {}); // its exit status shows why
    return child;
  }

  /** What `kubectl` has printed, as one line with a remedy. */
  error(printed: string): OperatingError {
    const where = `namespace ${this.namespace}`;
    const [, verb, resource] = /cannot (\w+) resource "([\w/]+)"/.exec(printed) ?? [];
    if (verb !== undefined) return new UsageError(lackOfRights([`${verb} ${resource}`], this.namespace));
    const [, level, what] = /violates PodSecurity "(\w+)[^"]*": (.*)/.exec(printed) ?? [];
    if (level !== undefined) {
      const label = `kubectl label --overwrite namespace ${this.namespace} pod-security.kubernetes.io/enforce=privileged`;
      const reasons = what?.replaceAll(/ \([^)]*\)/g, '');
      return new UsageError(
        `the pod security level "${level}" of ${where} refuses ${reasons}. An administrator can run: ${label}`,
      );
    }
    if (/namespaces "[^"]+" not found/.test(printed))
      return new UsageError(
        `context ${this.context} has no ${where}. Create it, or name another one with --namespace.`,
      );
    const line = `kubectl failed in context ${this.context}, ${where}: ${lastLine(printed)}.`;
    return /forbidden|denied|unauthorized|must be logged in|context.* (?:does not exist|not found)/i.test(printed)
      ? new UsageError(line)
      : new OperatingError('KUBERNETES_FAILED', line);
  }
}

/** `rights`: each is a verb and a resource. */
export function lackOfRights(rights: readonly string[], namespace: string): string {
  return `your account may not ${rights.join(', ')} in namespace ${namespace}. It needs the Role of examples/ci/kubernetes-role.yaml.`;
}

/** The words of a command line that name this place again. */
export function placeOptions({ namespace, context, registry, baseImage }: ClusterAccess): readonly string[] {
  return Object.entries({ namespace, context, registry, 'base-image': baseImage }).flatMap(([name, value]) =>
    value === undefined ? [] : [`--${name}`, value],
  );
}

function lastLine(printed: string): string {
  return (printed.trim().split('\n').at(-1) ?? '').replace(/^error: |\.$/gi, '');
}
