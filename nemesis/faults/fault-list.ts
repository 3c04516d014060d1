import { action } from './action.ts';
import { type CallFaultType, crash, delay, error } from './call-fault.ts';
import { clock } from './clock.ts';
import { connection } from './connection.ts';
import { custom } from './custom.ts';
import { downTraits } from './fault-traits.ts';
import { kill } from './kill.ts';
import { link } from './link.ts';
import { type MemberFaultType, memberFault } from './member.ts';
import { type NodeFaultType, nodeFault } from './node-fault.ts';
import { partition } from './partition.ts';
import { quorumChange } from './quorum-change.ts';
import { stall } from './stall.ts';

/** The type of each kind of fault. `Fault`, `FaultKind` and the types of plans follow from it. */
export type FaultList = Readonly<{
  partition: typeof partition;
  kill: typeof kill;
  stop: NodeFaultType<'stop'>;
  pause: NodeFaultType<'pause'>;
  restart: NodeFaultType<'restart', 'rolling' | 'storm' | 'early' | 'swizzle'>;
  power: NodeFaultType<'power'>;
  disk: NodeFaultType<'disk', 'full' | 'slow' | 'failing' | 'flipped' | 'torn' | 'short'>;
  starve: NodeFaultType<'starve', 'cpu' | 'files'>;
  delay: CallFaultType<'delay'>;
  crash: CallFaultType<'crash'>;
  error: CallFaultType<'error'>;
  stall: typeof stall;
  link: typeof link;
  connection: typeof connection;
  own: typeof custom;
  action: typeof action;
  'remove-member': MemberFaultType<'remove-member'>;
  'replace-member': MemberFaultType<'replace-member'>;
  upgrade: NodeFaultType<'upgrade', 'keep' | 'rollback'>;
  clock: typeof clock;
  quorums: typeof quorumChange;
}>;

/** Every kind of fault, by its name in stored files. Each has an injector in `harness/injectors/node-fault-injector.ts`. */
export const faultList: FaultList = {
  partition,
  kill,
  // SIGTERM, so the nodes run their code for a clean end.
  stop: nodeFault('stop', {
    effect: 'down',
    state: 'stopped',
    traits: { ...downTraits, excludedWith: 'kill', noun: 'a clean stop' },
    risk: () => 'memory',
  }),
  pause: nodeFault('pause', {
    effect: 'down',
    state: 'paused',
    traits: {
      isDense: true,
      sort: 'removing',
      uses: ['removal', 'absence'],
      isRepeatable: true,
      skipsReadBack: true,
      trigger: 'network',
      noun: 'a pause',
    },
    note: () => 'is paused',
  }),
  // The nodes die and restart repeatedly. `rolling`: one after the other; `storm`: at short intervals; `early`: before they are ready;
  // `swizzle`: they stop in one order and start in another.
  restart: nodeFault('restart', {
    variants: ['rolling', 'storm', 'early', 'swizzle'],
    targets: (variant) => (variant === 'rolling' ? ['all'] : ['leader', 'minority', 'majority']),
    isOrdered: true,
    traits: { isRepeatable: true, endsNodes: true, noun: 'quick restarts' },
    risk: () => 'memory',
    effect: 'unsteady',
  }),
  // The nodes die, and their disks lose unsynced data.
  power: nodeFault('power', {
    needs: ['disks', 'data'],
    effect: 'down',
    state: 'down, without power',
    traits: { ...downTraits, uses: ['removal', 'crash'], noun: 'a power failure' },
    risk: () => 'damage',
  }),
  // The disk is full, slow or fails; or the data of a killed node has a flipped bit, a torn last write or a missing end.
  disk: nodeFault('disk', {
    variants: ['full', 'slow', 'failing', 'flipped', 'torn', 'short'],
    onlyByName: ['short'], // even a correct node loses data
    targets: () => ['one', 'leader', 'minority'],
    needs: ['disks', 'data'],
    risk: () => 'damage',
    effect: 'unsteady',
    traits: { endsNodes: true, noun: 'a fault of the disk' },
    note: (variant) => `disk: ${variant}`,
  }),
  // The nodes lack CPU time, or cannot open more files and connections.
  starve: nodeFault('starve', {
    variants: ['cpu', 'files'],
    risk: (variant) => (variant === 'files' ? 'damage' : null), // many servers stop on purpose if they cannot open a file
    targets: () => ['one', 'leader', 'minority'],
    effect: 'unsteady',
    traits: { skipsReadBack: true, noun: 'a lack of resources' },
    note: (variant) => `lacks ${variant}`,
  }),
  delay,
  crash,
  error,
  stall,
  link,
  connection,
  own: custom,
  action,
  'remove-member': memberFault('remove-member'),
  'replace-member': memberFault('replace-member'),
  // The nodes restart one by one with other settings or another version. With `rollback`, the heal undoes that.
  upgrade: nodeFault('upgrade', {
    variants: ['keep', 'rollback'],
    onlyByName: ['rollback'],
    targets: () => ['all'],
    needs: ['upgrade', 'data'],
    traits: { isDense: true, endsNodes: true, noun: 'an upgrade' },
    risk: (variant) => (variant === 'keep' ? 'memory' : 'damage'), // few programs read the data of a later release
    effect: 'unsteady',
  }),
  clock,
  quorums: quorumChange,
};
