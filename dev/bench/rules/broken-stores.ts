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
  {
    name: 'cas-vote-without-promise',
    store: 'cas-paxos',
    rule: 'vote-is-promise',
    patches: [
      ['promised=round, voted=round,', 'voted=round,'],
      ['register["promised"] != round', 'register["promised"] > round'],
      // Over TCP, a node has to reconnect within one phase to get a proposal without its prepare. Longer timeouts are safe.
      ['= 0.4, 1.5, 0.2', '= 2, 3, 0.2'],
    ],
    quorums: '3/2/2',
    batch: 2,
  },
  {
    name: 'cas-reports-promised-round',
    store: 'cas-paxos',
    rule: 'report-votes',
    patches: [
      [
        'def on_prepare(self, sender, key, round):',
        'def on_prepare(self, sender, key, round):\n        last = self.registers[key]["promised"]',
      ],
      [
        'to="prepare", key=key, round=round, register=dict(self.registers[key]',
        'to="prepare", key=key, round=round, register=dict(self.registers[key], voted=last',
      ],
    ],
    quorums: '3/2/2',
    batch: 2,
  },
  {
    name: 'cas-round-without-node',
    store: 'cas-paxos',
    rule: 'unique-rounds',
    patches: [['+ 1, args.node]', '+ 1, ""]']],
    quorums: '3/2/2',
    batch: 2,
  },
  {
    name: 'cas-unsynced-round',
    store: 'cas-paxos',
    rule: 'round-survives-power',
    patches: [
      ['import random\n', 'import random\nimport re\n'],
      [
        '        self.phases = {}',
        '        self.rounds = open(os.path.join(args.data, "rounds"), "a+")\n        self.rounds.seek(0)\n        self.seen.update((key, int(counter)) for key, counter in re.findall(r"<(\\S+) (\\d+)>", self.rounds.read()))\n        self.phases = {}',
      ],
      [
        'max(self.seen[key], acceptor.registers[key]["promised"][0]) + 1, args.node]',
        'self.seen[key] + 1, args.node]\n            print(f" <{key} {round[0]}>", file=self.rounds, flush=True)',
      ],
    ],
    quorums: '3/2/2',
    batch: 2,
  },
  {
    name: 'cas-retried-write',
    store: 'cas-paxos',
    rule: 'apply-once',
    patches: [
      ['if value != picked["value"]:', 'if loop.time() >= deadline:'],
      ['return 503, None', 'return 504, None'],
    ],
    quorums: '3/2/2',
    batch: 2,
  },
  {
    name: 'cas-local-read',
    store: 'cas-paxos',
    rule: 'read-quorum',
    patches: [
      [
        '    status, old = await',
        '    own = acceptor.registers[url.path.removeprefix("/kv/")]\n    if method == "GET" and own["value"] is not None and own["voted"] == own["promised"]:\n        return 200, own["value"]\n    status, old = await',
      ],
    ],
    quorums: '3/2/2',
    batch: 2,
  },
];
