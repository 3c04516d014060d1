/** An example store that breaks one rule of Paxos. */
export type BrokenStore = Readonly<{
  name: string;
  store: 'flexible-paxos' | 'fast-paxos' | 'cas-paxos';
  /** An id of `paxosRules`. */
  rule: string;
  /** Each text occurs once in the store's server.py. */
  patches: readonly (readonly [text: string, replacement: string])[];
  quorums: string;
  /** 1: it was known while the scenes were designed. 2: it was written afterwards. */
  batch: 1 | 2;
}>;

const reports = '[vote for votes in self.promises.values() for vote in votes]';
const sorting = 'sorted((vote for votes in self.promises.values() for vote in votes), key=lambda vote: vote[1])';
const valuesIn = `[value for one, _, value in ${reports} if one == instance]`;
const commonest = 'return max(counts, key=counts.get)';

export const brokenStores: readonly BrokenStore[] = [
  {
    name: 'flexible-last-vote',
    store: 'flexible-paxos',
    rule: 'highest-round',
    patches: [[sorting, reports]],
    quorums: '5/3/3',
    batch: 1,
  },
  {
    name: 'flexible-lowest-round',
    store: 'flexible-paxos',
    rule: 'highest-round',
    patches: [[sorting, `${sorting}[::-1]`]],
    quorums: '5/3/3',
    batch: 1,
  },
  {
    name: 'flexible-commonest-value',
    store: 'flexible-paxos',
    rule: 'highest-round',
    patches: [['{instance: value for', `{instance: max(${valuesIn}, key=${valuesIn}.count) for`]],
    quorums: '5/3/3',
    batch: 1,
  },
  {
    name: 'flexible-forgotten-promise',
    store: 'flexible-paxos',
    rule: 'promise-survives-kill',
    patches: [['self.persist(round=round)\n', 'self.promised = round\n']],
    quorums: '5/3/3',
    batch: 1,
  },
  {
    name: 'fast-first-vote',
    store: 'fast-paxos',
    rule: 'highest-round',
    patches: [[commonest, 'return votes[0][1]']],
    quorums: '5/3/3/4',
    batch: 1,
  },
  {
    name: 'fast-lowest-round',
    store: 'fast-paxos',
    rule: 'highest-round',
    patches: [['highest = max(', 'highest = min(']],
    quorums: '5/3/3/4',
    batch: 1,
  },
  {
    name: 'fast-any-split-vote',
    store: 'fast-paxos',
    rule: 'fast-pick',
    patches: [[commonest, 'return next(iter(counts))']],
    quorums: '5/3/3/4',
    batch: 1,
  },
  {
    name: 'fast-unanimous-pick',
    store: 'fast-paxos',
    rule: 'fast-pick',
    patches: [[commonest, `${commonest} if len(counts) == 1 else NOTHING`]],
    quorums: '5/3/3/4',
    batch: 1,
  },
  {
    name: 'cas-own-value',
    store: 'cas-paxos',
    rule: 'adopt-value',
    patches: [['max(promises.values(), key=lambda register: register["voted"])', 'promises[args.node]']],
    quorums: '3/2/2',
    batch: 1,
  },
  {
    name: 'cas-promise-too-few',
    store: 'cas-paxos',
    rule: 'phase1-quorum',
    patches: [['self.ask(args.phase1,', 'self.ask(args.phase1 - 1,']],
    quorums: '3/2/2',
    batch: 1,
  },
  {
    name: 'cas-vote-too-few',
    store: 'cas-paxos',
    rule: 'classic-quorum',
    patches: [['self.ask(args.classic,', 'self.ask(args.classic - 1,']],
    quorums: '3/2/2',
    batch: 1,
  },
  {
    name: 'cas-no-write-back',
    store: 'cas-paxos',
    rule: 'write-back',
    patches: [
      [
        '                votes = await',
        '                if value == picked["value"]:\n                    return 200, value\n                votes = await',
      ],
    ],
    quorums: '3/2/2',
    batch: 1,
  },
];
