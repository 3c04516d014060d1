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
  {
    name: 'cas-sync-before-flush',
    store: 'cas-paxos',
    rule: 'sync-before-answer',
    patches: [
      [
        'self.journal.flush()\n        os.fdatasync(self.journal.fileno())',
        'os.fdatasync(self.journal.fileno())\n        self.journal.flush()',
      ],
    ],
    quorums: '3/2/2',
    batch: 2,
  },
  {
    name: 'cas-replay-last-record',
    store: 'cas-paxos',
    rule: 'vote-survives-kill',
    patches: [
      [
        'self.registers[key].update(changes)\n            whole',
        'self.registers[key] = self.registers.default_factory() | changes\n            whole',
      ],
    ],
    quorums: '3/2/2',
    batch: 2,
  },
  {
    name: 'cas-round-from-memory',
    store: 'cas-paxos',
    rule: 'round-survives-kill',
    patches: [['max(self.seen[key], acceptor.registers[key]["promised"][0]) + 1', 'self.seen[key] + 1']],
    quorums: '3/2/2',
    batch: 2,
  },
  {
    name: 'cas-promise-as-vote',
    store: 'cas-paxos',
    rule: 'old-answers',
    patches: [
      ['self.phases.get((to, key, round[0]))', 'self.phases.get((key, round[0]))'],
      ['self.phases[kind, key, round[0]] = answers', 'self.phases[key, round[0]] = answers'],
      ['del self.phases[kind, key, round[0]]', 'del self.phases[key, round[0]]'],
    ],
    quorums: '3/2/2',
    batch: 2,
  },
  {
    name: 'flexible-unsynced-promise',
    store: 'flexible-paxos',
    rule: 'promise-survives-power',
    patches: [['if "chosen" not in record:', 'if "value" in record:']],
    quorums: '3/2/2',
    batch: 2,
  },
  {
    name: 'flexible-vote-counted-twice',
    store: 'flexible-paxos',
    rule: 'repeated-answers',
    patches: [
      ['= value, set()', '= value, []'],
      ['self.voters[instance].add(sender)', 'self.voters[instance].append(sender)'],
    ],
    quorums: '3/1/3',
    batch: 2,
  },
  {
    name: 'flexible-applies-own-vote',
    store: 'flexible-paxos',
    rule: 'apply-chosen',
    patches: [['chosen=value)', 'chosen=self.votes.get(instance, [None, value])[1])']],
    quorums: '3/2/2',
    batch: 2,
  },
  {
    name: 'flexible-idle-leader-reads',
    store: 'flexible-paxos',
    rule: 'deposed-leader',
    patches: [
      [
        '        self.submit(do="read")',
        '        if replica.leads and replica.applied + 1 == replica.next_instance:\n            return self.answer(*replica.execute({"do": "read", "key": self.path.removeprefix("/kv/")}))\n        self.submit(do="read")',
      ],
    ],
    quorums: '5/4/2',
    batch: 2,
  },
  {
    name: 'fast-second-vote',
    store: 'fast-paxos',
    rule: 'one-fast-vote',
    patches: [['self.votes.get(instance, [None])[0] != round:', 'self.votes.get(instance) != [round, value]:']],
    quorums: '3/3/1/2',
    batch: 2,
  },
  {
    name: 'fast-counted-as-classic',
    store: 'fast-paxos',
    rule: 'fast-quorum',
    patches: [['len(voters) >= (FAST if path == "fast" else CLASSIC)', 'len(voters) >= CLASSIC']],
    quorums: '3/2/2/3',
    batch: 2,
  },
  {
    name: 'fast-unsynced-vote',
    store: 'fast-paxos',
    rule: 'vote-survives-power',
    patches: [
      ['def persist(self, **record):', 'def persist(self, sync=True, **record):'],
      ['if "chosen" not in record:', 'if sync and "chosen" not in record:'],
      ['self.persist(round=round, instance=', 'self.persist(sync=path != "fast", round=round, instance='],
    ],
    quorums: '3/2/2/3',
    batch: 2,
  },
  {
    name: 'fast-vote-below-promise',
    store: 'fast-paxos',
    rule: 'keep-promise',
    patches: [
      [
        'value, path):\n        if not self.admits(round):',
        'value, path):\n        if path == "classic" and not self.admits(round):',
      ],
    ],
    quorums: '3/2/2/3',
    batch: 2,
  },
];
