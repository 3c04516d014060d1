import { sdkLibrary, sdkLibraryPath } from '#simulator';
import { filesInside } from '../docker/container-start.ts';
import { busybox, launcherMark, launcherPipe, outputPipe, podFolder } from '../docker/holder/pod-protocol.ts';
import { sdkFiles } from '../docker/holder/sdk-file-follower.ts';
import { clockAgentInImage, installedInImage, podAgent } from '../docker/node-image.ts';
import type { NewPod, PodImage } from './pod-api.ts';

/** A container that runs a launcher. `files`: the paths at which it gets the `sharedFile` of the same path. */
export type LaunchedContainer = Readonly<{
  name: string;
  image: PodImage;
  files: readonly string[];
  securityContext: object;
}>;

export type NodePodParts = Readonly<{
  /** Unique among the clusters of a command. */
  cluster: string;
  node: string;
  holderImage: PodImage;
  /** Those that the holder needs for the faults of the run, beside those for signals. */
  capabilities: readonly string[];
  tokenHash: string;
  reachesOutside: boolean;
  containers: readonly LaunchedContainer[];
}>;

export const hostsFile = '/etc/hosts';
/** A container without requests gets almost no processor time on a busy host, and is evicted first. */
export const resources: object = { requests: { cpu: '50m', memory: '64Mi' } };
export const clusterLabel = 'ballotproof/cluster';
/** The pods of nodes with this label may connect to any address. */
export const openLabel = 'ballotproof/reaches-outside';

// Kubernetes rewrites "$$" and "$(" in commands, so these scripts have neither.
/** A job gets a session of its own, as in a container. */
const waitForJob = `${busybox} setsid ${busybox} sh "$1.sh"; echo $? >"$1.status"`;
/** The second `setsid` forks. With "&", a job would ignore SIGINT and SIGQUIT. */
const launcher = `while read -r job; do ${busybox} setsid ${busybox} setsid ${busybox} sh -c "$3" "$0" "$job" </dev/null; done <>"$2"`;

/** The pod of a node: a holder, and containers whose launchers wait for jobs. So address, data and rules outlast a kill. */
export function nodePod({
  cluster,
  node,
  holderImage,
  capabilities,
  tokenHash,
  containers,
  reachesOutside,
}: NodePodParts): NewPod {
  const labels = { [clusterLabel]: cluster };
  const volumeMounts = [
    { name: 'pod', mountPath: podFolder },
    { name: 'node', mountPath: filesInside.directory },
  ];
  const own = (name: string, command: readonly string[], add: readonly string[]): object => ({
    name,
    ...pulled(holderImage),
    command,
    volumeMounts,
    resources,
    securityContext: rootWith(add),
  });
  const launched = ({ name, image, files, securityContext }: LaunchedContainer): object => ({
    name,
    ...pulled(image),
    command: [busybox, 'sh', '-c', launcher, launcherMark, name, launcherPipe(name), waitForJob],
    volumeMounts: [
      ...volumeMounts,
      ...files.map((path) => ({ name: 'pod', mountPath: path, subPath: sharedName(path) })),
    ],
    resources,
    securityContext,
  });
  const library = sdkLibrary(`${filesInside.assertions}/${sdkFiles.whole}`).toString('base64');
  const prepare = [
    `cp /bin/busybox ${busybox}`,
    `mkdir -m 777 ${podFolder}/jobs ${filesInside.data}`,
    `mkfifo -m 666 ${outputPipe} ${containers.map(({ name }) => launcherPipe(name)).join(' ')}`,
    `echo ${library} | ${busybox} base64 -d >${sharedFile(sdkLibraryPath)}`,
    'touch "$@"',
  ].join(' && ');
  const shared = containers.flatMap(({ files }) => files.map(sharedFile));
  const agent = [installedInImage.node, podAgent, tokenHash, filesInside.log, clockAgentInImage];
  const apart = ['kubernetes.io/hostname', 'topology.kubernetes.io/zone'].map((topologyKey) => ({
    weight: 100,
    podAffinityTerm: { topologyKey, labelSelector: { matchLabels: labels } },
  }));
  return {
    name: `${cluster}-${node}`,
    labels: { ...labels, ...(reachesOutside && { [openLabel]: 'true' }) },
    spec: {
      hostname: node,
      shareProcessNamespace: true,
      volumes: [
        { name: 'pod', emptyDir: { medium: 'Memory' } },
        { name: 'node', emptyDir: {} },
      ],
      initContainers: [own('prepare', ['/bin/sh', '-c', prepare, 'prepare', ...shared], [])],
      containers: [
        ...containers.map(launched),
        own('holder', agent, [...new Set(['KILL', 'DAC_OVERRIDE', ...capabilities])]),
      ],
      // A strict spread would wait for full hosts, and a lenient one ignores hosts that have no zone.
      affinity: { podAntiAffinity: { preferredDuringSchedulingIgnoredDuringExecution: apart } },
    },
  };
}

/** The `securityContext` of root with only these capabilities. */
export function rootWith(add: readonly string[]): object {
  return { runAsUser: 0, runAsGroup: 0, allowPrivilegeEscalation: false, capabilities: { drop: ['ALL'], add } };
}

/** Where the holder writes the content for `path`. */
export function sharedFile(path: string): string {
  return `${podFolder}/${sharedName(path)}`;
}

function sharedName(path: string): string {
  return `file${encodeURIComponent(path)}`;
}

function pulled({ image, imagePullPolicy }: PodImage): PodImage {
  return { image, imagePullPolicy };
}
