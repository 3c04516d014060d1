import { UsageError } from '#foundation';
import type { Capability } from '#interfaces';

const dataRemedy =
  'Add "data" to its definition for containers, use {data} in "process", or give each Compose service a volume or an empty folder that no other running service writes to';

/** What a system lacks without each capability, and how its definition supplies it. Null: no key of a definition does. */
const capabilities: Readonly<Record<Capability, readonly [lack: string, remedy: string | null]>> = {
  process: [
    'cannot run as processes',
    'Add "process" to its definition, without "start: first-alone", or use --environment docker',
  ],
  container: [
    'cannot run in containers',
    'Add "dockerfile", "image" or "packages" to its definition, or use --environment process',
  ],
  simulation: [
    'cannot be simulated',
    'Add an image, "compose" or "process" to its definition, or use --environment docker',
  ],
  leader: ['does not report its leader', 'Add "leader" to its definition'],
  rounds: ['does not report its rounds', null],
  quorums: [
    'declares no quorums',
    'Add "quorums" to its definition, such as "quorums: 5/3/3", and pass them on with {phase1} and {classic}',
  ],
  'known-quorums': [
    'declares no quorums',
    'Add "quorums" or "needs: majority" to its definition. With roles, one needs "quorums", and the only other one the clients',
  ],
  'quorum-change': [
    'cannot change its quorums while it runs',
    'Add "quorums" and "changeQuorums: rolling-restart" to its definition, or "members" and "quorumModel: { settable: members }". Neither works with "containers" or "post_start", and members do not with "compose", "claims" or in pods',
  ],
  clock: [
    'runs in containers that outlive the run, so its clocks are left alone',
    'Use "dockerfile", "image", "packages", "compose" or "process" in its definition',
  ],
  suspension: ['has a monotonic clock that cannot be stopped', 'Use pause, or test a system that has a definition'],
  deduplication: ['would execute an operation twice if it were sent again', 'Add "deduplicates" to its definition'],
  agreement: ['does not say how soon its replicas agree', 'Add "agreeSeconds" to its definition'],
  data: ['does not list its data directories', dataRemedy],
  persistence: ['keeps nothing on disk', dataRemedy],
  'old-data': [
    'has no nodes here whose data can be copied and put back',
    'Use a definition (--system) in the simulator, as processes, or in Docker without "containers". There a Compose service needs volumes that no other service mounts, and no "post_start"',
  ],
  disks: [
    'has no disks of its own here',
    'Use "dockerfile", "image", "packages", "compose" or "process" in its definition. In Docker, no running service may also mount the volumes of a node, or a folder around them; remove that mount, or use --environment sim',
  ],
  calls: [
    'has containers that must outlive the run, and a traced process cannot',
    'Use "compose", "dockerfile", "image", "packages" or "process" in its definition',
  ],
  shell: [
    'has no containers here',
    'Use --environment docker, with "dockerfile", "image" or "compose" in its definition',
  ],
  members: [
    'cannot change its members here',
    'Add "members" to its definition, without "claims" and "containers". In pods it needs "data" too. A Compose service needs writable volumes that no other service mounts, and no "post_start"',
  ],
  upgrade: [
    'has no upgrade that would change its nodes here',
    'Add "upgrade" to its definition, without "containers" and "post_start". With "versions", use --set upgrade=VERSION in Docker or the simulator, or --set upgrade=IMAGE in Docker',
  ],
  'bad-links': [
    'has no links here whose packets can be relayed',
    'Use --environment docker, with "dockerfile", "image", "packages" or "compose" in its definition, or --environment sim',
  ],
  'half-open': [
    'has no nodes here with a network of their own, so their connections cannot stay half-open',
    'Use a definition (--system) with --environment sim or docker',
  ],
  'new-address': [
    'has no node here that can get another address',
    'Use "compose" in its definition, or an image with --environment sim',
  ],
  'new-container': [
    'has no node here that can get a new container',
    'Use "compose" in its definition, with --environment sim or docker',
  ],
  gate: [
    'has no links here whose messages a message schedule can hold',
    'Message schedules need a definition (--system) in the simulator, as processes, or in Docker with /dev/net/tun and without "containers"',
  ],
  power: [
    'has no disks on this machine that can lose power',
    'Run as root, or use --environment sim, which needs no root',
  ],
  supervision: [
    'has no connections and threads here that can be delayed',
    'Use --environment sim, with a definition that has "process"',
  ],
  'link-delay': [
    'has networks that are defined elsewhere',
    'Use "dockerfile", "image", "packages", "compose" or "process" in its definition',
  ],
};

/** A system and what it offers in the environment of a run. */
export type CapableSystem = Readonly<{ name: string; can: ReadonlySet<Capability> }>;

/** Every refusal of a feature to a system comes from here. `what`: the option as the user wrote it. @throws UsageError */
export function requireCapabilities({ name, can }: CapableSystem, needed: readonly Capability[], what: string): void {
  const missing = needed.find((capability) => !can.has(capability));
  if (missing === undefined) return;
  const [lack, remedy] = capabilities[missing];
  throw new UsageError(`${what}: ${name} ${lack}. ${remedy ?? 'No key of a definition supplies that; leave it out'}.`);
}
