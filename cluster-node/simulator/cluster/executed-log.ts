import { KeyValueStore, Replica, type Rules } from '#cluster-node';
import { nodeNames, type QuorumSystem, quorumFamily } from '#quorums';

/** A replica with its state machine. */
export type ReplicaWithStore = Readonly<{ replica: Replica; store: KeyValueStore }>;

/** A new replica that has executed `values`, from instance 1 on, without a snapshot. */
export function executedLog(system: QuorumSystem, rules: Rules, values: readonly string[]): ReplicaWithStore {
  const store = new KeyValueStore(rules);
  const configuration = {
    self: 0,
    names: nodeNames(system),
    quorums: quorumFamily(system),
    onBrokenPick: 'stop',
    reads: 'log',
    roundsBy: 'request',
  } as const;
  const replica = new Replica(configuration, rules, store);
  for (const [place, value] of values.entries()) replica.restore({ kind: 'chosen', instance: place + 1, value });
  replica.step({ kind: 'start' }, 0);
  return { replica, store };
}
