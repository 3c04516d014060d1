import type { Fault, NodesInRoles, WindowFault } from '#interfaces';
import { hitLinks, hitNodes } from '../allowed-faults.ts';
import { largestGroup } from '../dense/connected-quorum.ts';
import { describeFault } from '../describe-fault.ts';
import { faultTraits } from '../fault-kinds.ts';
import { hitsCalls } from '../faults/call-fault.ts';
import { changesMembers } from '../faults/changes-members.ts';
import { movesNodes } from '../faults/moves-nodes.ts';
import { without } from '../grudge.ts';
import type { NemesisEvent } from '../nemesis-event.ts';
import { votingNodes } from '../roles.ts';

/** Follows the events of the nemesis, and knows on which nodes the cluster still has to show that it can rely. */
export class HitNodes {
  /** The voters that a fault has hit since the cluster last relied on them, the latest last. */
  readonly unproved: Set<string> = new Set();
  /** The nodes that have been refused disk space or a file, or have met an error. A correct one may be of no use until it restarts. */
  readonly unwell: Set<string> = new Set();
  /** Why even a correct node may be of no use for the rest of the run; null: there is no such reason. */
  excuse: string | null = null;
  /** Whether a node has got another address. */
  hasMoved = false;
  readonly #cluster: NodesInRoles;
  readonly #keepsData: boolean;

  constructor(cluster: NodesInRoles, { keepsData }: Readonly<{ keepsData: boolean }>) {
    this.#cluster = cluster;
    this.#keepsData = keepsData;
  }

  take(event: NemesisEvent): void {
    if (event.phase === 'stop') this.excuse ??= 'the cluster had stopped taking writes';
    if (isUnhealed(event)) this.excuse ??= 'not everything was healed';
    // Only a restart that begins after the fault has ended is sure to help.
    if (event.phase === 'heal')
      for (const node of partsOf(event.fault).filter(refusesCalls).flatMap(hitNodes)) this.unwell.add(node);
    if (event.phase === 'added' && event.purpose === 'after-crash')
      for (const node of this.#victimsOf(event.fault)) this.unproved.add(node);
    if (event.phase !== 'inject' && event.phase !== 'stage') return;
    if (event.fault.kind === 'quorum' && event.fault.variant === 'old-data') this.excuse ??= 'a node got old data';
    for (const fault of partsOf(event.fault)) {
      this.hasMoved ||= movesNodes(fault);
      if (this.#mayDisable(fault)) this.excuse ??= `a correct node may need help after ${describeFault(fault).text}`;
      for (const node of hitNodes(fault))
        if (refusesCalls(fault)) this.unwell.add(node);
        else if (restartsAtOnce(fault)) this.unwell.delete(node);
      for (const node of this.#victimsOf(fault)) this.unproved.delete(node);
      for (const node of this.#victimsOf(fault)) this.unproved.add(node);
    }
  }

  #victimsOf(fault: Fault): readonly string[] {
    const { nodes, roles } = this.#cluster;
    const ends = hitLinks(fault).flatMap(({ from, to }) => [from, to]);
    // A partition has ends on both sides, but only the smaller one falls behind.
    const apart = ends.length === 0 ? [] : without(nodes, largestGroup({ nodes, roles, faults: [fault] }));
    const hit = [...hitNodes(fault), ...(apart.length > 0 ? apart : ends)];
    return votingNodes(this.#cluster).filter((node) => hit.includes(node));
  }

  /** Whether the fault may damage a node, change who votes, or do something that only its definition knows. */
  #mayDisable(fault: Fault): boolean {
    const endsNodes = faultTraits(fault.kind).endsNodes === true || ('ending' in fault && fault.ending !== null);
    if ((endsNodes && !this.#keepsData) || changesMembers(fault)) return true;
    if (fault.kind === 'disk') return !['disk:slow', 'disk:full'].includes(nameOf(fault));
    return ['own', 'quorums'].includes(fault.kind) || nameOf(fault) === 'upgrade:rollback';
  }
}

function refusesCalls(fault: Fault): boolean {
  return fault.kind === 'error' || ['disk:full', 'starve:files'].includes(nameOf(fault));
}

/** A crash at a place may never strike. */
function restartsAtOnce(fault: Fault): boolean {
  return ['kill', 'stop', 'power'].includes(fault.kind) && !hitsCalls(fault);
}

function nameOf(fault: Fault): string {
  return `${fault.kind}:${'variant' in fault ? String(fault.variant) : ''}`;
}

function isUnhealed(event: NemesisEvent): boolean {
  if (event.phase === 'failed') return event.step === 'heal' || event.step === 'audit';
  if (event.phase === 'audit') return !event.healed && event.isUnready !== true;
  return event.phase === 'heal-all' && event.error !== undefined;
}

function partsOf(fault: WindowFault): readonly Fault[] {
  if (fault.kind === 'quorum') return fault.stages.flatMap(({ faults }) => faults);
  return fault.kind === 'overlap' ? fault.faults : [fault];
}
