import { existsSync, readFileSync } from 'node:fs';
import { claimsWhere, type JournalClaims } from '#checker';
import { defaultProtocolOptions, type NodeSettings } from '#cluster-node';
import type { CollectedNode } from '#interfaces';
import { type QuorumSystem, systemJson, systemText } from '#quorums';
import type { PaxosSettings } from '../../paxos-system.ts';
import type { InjectedFault } from './injected-faults.ts';
import type { NodeTraffic, SeenTraffic } from './seen-traffic.ts';

type CheckedNodes = Readonly<{
  plan: PaxosSettings;
  nodes: readonly NodeTraffic[];
  files: readonly CollectedNode[];
  journals: readonly JournalClaims[];
  faults: readonly InjectedFault[];
  hasAlarm: boolean;
}>;

/**
 * Whether each node ran with the planned quorums and settings, and on its own data after each kill. If not, the harness
 * broke it, so its later behaviour does not count as a violation.
 */
export function checkNodes({ plan, nodes, files, journals, faults, hasAlarm }: CheckedNodes): readonly string[] {
  // At a violation the simulator stops all nodes and drops their unfinished writes, which may be the records of their starts.
  const wasStopped = hasAlarm && nodes.some(({ clock }) => clock === 'run');
  const mayBeDamaged = faults.some(({ fault }) => !harmless.includes(fault.kind));
  return [
    ...journals.flatMap(({ node, records }) => {
      const writers = claimsWhere(records, (record) => record.kind === 'start').flatMap((start) => start.node ?? []);
      const other = writers.find((writer) => writer !== node);
      return other === undefined ? [] : [`the journal of ${node} was written by ${other}`];
    }),
    ...files.flatMap(({ node, log }) => {
      const simulated = nodes.find((each) => each.node === node)?.lives[0];
      const started = simulated?.quorums === undefined ? startsInLog(log) : [simulated];
      const differences = started.flatMap((given) => differencesFrom(plan, given));
      return differences.slice(0, 1).map((difference) => `${node} was started with ${difference}`);
    }),
    ...(wasStopped || mayBeDamaged ? [] : lostJournals(journals, faults)),
  ];
}

/** The startup options that a node reports. Only these are compared. */
type Started = Pick<SeenTraffic, 'quorums' | 'settings'>;

function differencesFrom(plan: PaxosSettings, { quorums = plan.quorums, settings = {} }: Started): readonly string[] {
  const { protocol, reads, onBrokenPick, mutant, variants = defaultProtocolOptions } = plan;
  const planned: NodeSettings = {
    protocol,
    reads,
    'on-broken-pick': onBrokenPick,
    votes: variants.votes,
    recovery: variants.recovery,
    'first-leader': variants.firstLeader,
    mutant: mutant ?? 'none',
  };
  return [
    ...(textOf(quorums) === textOf(plan.quorums)
      ? []
      : [`${systemText(quorums)} instead of ${systemText(plan.quorums)}`]),
    ...Object.entries(settings).flatMap(([name, value]) =>
      (planned[name] ?? value) === value ? [] : [`--${name} ${value} instead of ${planned[name]}`],
    ),
  ];
}

/** Other faults may damage the data on purpose. */
const harmless: readonly string[] = ['partition', 'link', 'kill', 'pause', 'clock'];

function lostJournals(journals: readonly JournalClaims[], faults: readonly InjectedFault[]): readonly string[] {
  return journals.flatMap(({ node, state, records }) => {
    const kills = faults.filter(
      ({ fault, isHealed }) => isHealed && fault.kind === 'kill' && fault.nodes.includes(node),
    ).length;
    const starts = claimsWhere(records, ({ kind }) => kind === 'start').length;
    // A node without any record never wrote one, which is not a harness error.
    return state !== 'complete' || starts === 0 || starts > kills
      ? []
      : [`${node} was killed ${kills} times, but its journal has only ${starts} starts, so it lost its data`];
  });
}

/** Each start of a real node is in its log. */
function startsInLog(log: string | null): readonly Started[] {
  if (log === null || !existsSync(log)) return [];
  return readFileSync(log, 'utf8')
    .split('\n')
    .filter((line) => line.includes('"message":"started"') && line.includes('"quorums":'))
    .flatMap((line) => {
      try {
        return [JSON.parse(line) as Started];
      } catch {
        return []; // a killed node may leave half a line
      }
    });
}

function textOf(quorums: QuorumSystem): string {
  return JSON.stringify(systemJson(quorums));
}
