import { parseArgs } from 'node:util';
import { errorMessage } from '#foundation';
import { nodeSetNodesMax, type QuorumSystem, quorumFamily } from '#quorums';
import { type ArgumentValues, NodeUsageError, oneOf, port, portMax, required, text } from './argument-values.ts';
import { mutants } from './mutants/index.ts';
import { quorumsOf } from './node-quorums.ts';
import type { ReadMode, ReplicaConfiguration, RoundsBy } from './protocol/configuration.ts';
import { paxosRules, type Rules } from './protocol/rules.ts';
import { defaultProtocolOptions, type ProtocolOptions, protocolChoices, rulesWith } from './protocol-options.ts';
import { dataBugs } from './state-machine/data-bugs.ts';

const mutantNames: readonly string[] = [...mutants.keys(), ...dataBugs.keys()];

export type NodeOptions = Readonly<{
  id: string;
  names: readonly string[];
  peers: ReadonlyMap<string, Readonly<{ host: string; port: number }>>;
  listen: Readonly<{ host: string; peerPort: number; clientPort: number; adminPort: number }>;
  dataDirectory: string;
  traceFile: string;
  /** Whether the events of the replica are recorded in `inputs/` beside the journal. */
  recordsInputs: boolean;
  takesSnapshots: boolean;
  protocol: string;
  quorums: QuorumSystem;
  onBrokenPick: 'stop' | 'choose';
  reads: ReadMode;
  rules: Rules;
  /** Whether to allow quorums that may lose acknowledged writes, and the test options that provoke such a loss. */
  unsafeQuorums: boolean;
  roundsBy: RoundsBy;
  settings: NodeSettings;
}>;

/** The options that determine a node's behavior, by name. The node logs them, so that they can be compared with a plan. */
export type NodeSettings = Readonly<Record<string, string>>;

export const nodeUsage: string = `Usage: node cluster-node/main.ts [options]
  --id NAME               name of this node
  --nodes NAME,NAME,…     all nodes, in the same order everywhere
  --peer NAME=HOST:PORT   address of another node (once for each)
  --listen-host HOST      (default: 127.0.0.1)
  --peer-port, --client-port, --admin-port NUMBER   0: any free port (default: 0)
  --data DIR              directory of the journal; created if missing
  --trace FILE            file for trace events, one JSON line each
  --record-inputs         record all events in DIR/inputs, so that the node can be replayed
  --snapshots             keep journal and trace small, and archive their old parts; not with --record-inputs
  --protocol NAME         classic, flexible, fast or fast-flexible (default: fast-flexible)
  --phase1 L --classic R --fast F   quorum sizes; classic and flexible have no F
  --quorum-system JSON    quorum system of these nodes, instead of the sizes
  --on-broken-pick stop|choose      reaction when two values may have been chosen (default: stop)
  --reads log|index|lease|local     local is not linearizable: a negative control (default: log)
  --unsafe-quorums        permit quorums that may lose acknowledged writes
  --rounds-by timeouts|request      request: begin rounds only on POST /rounds; needs --unsafe-quorums (default: timeouts)
  --votes proposer|everybody        recipients of the votes in fast rounds, besides the leader (default: proposer)
  --recovery HOW          for collisions. coordinated: by the leader, from the votes it received; new-round: by the leader,
                          after asking all; uncoordinated: by the acceptors, without the leader (default: coordinated)
  --first-leader elected|first-node first-node: the first node leads a new cluster at once (default: elected)
  --mutant NAME           break one rule on purpose: ${mutantNames.join(', ')}
Example: node cluster-node/main.ts --id n1 --nodes n1 --data /tmp/n1 --trace /tmp/n1/trace.jsonl --phase1 1 --classic 1 --fast 1`;

/** Parses the command line. @throws NodeUsageError with a message of one line */
export function parseNodeOptions(argv: readonly string[]): NodeOptions {
  const values = parsed(argv);
  const id = required(values, 'id');
  const names = required(values, 'nodes').split(',');
  if (names.includes('')) throw new NodeUsageError(`--nodes ${names.join(',')} contains an empty name.`);
  if (names.length > nodeSetNodesMax)
    throw new NodeUsageError(`--nodes names ${names.length} nodes; the maximum is ${nodeSetNodesMax}.`);
  if (!names.includes(id)) throw new NodeUsageError(`--id ${id} is not one of --nodes ${names.join(',')}.`);
  if (new Set(names).size !== names.length) throw new NodeUsageError(`--nodes ${names.join(',')} names a node twice.`);
  if (values['snapshots'] === true && values['record-inputs'] === true)
    throw new NodeUsageError('a node with --snapshots cannot be replayed; leave out --record-inputs.');
  const protocol = oneOf(values, 'protocol', ['fast-flexible', 'classic', 'flexible', 'fast']);
  return {
    id,
    names,
    peers: peersOf(values, id, names),
    listen: {
      host: text(values, 'listen-host') ?? '127.0.0.1',
      peerPort: port(values, 'peer-port'),
      clientPort: port(values, 'client-port'),
      adminPort: port(values, 'admin-port'),
    },
    dataDirectory: required(values, 'data'),
    traceFile: required(values, 'trace'),
    recordsInputs: values['record-inputs'] === true,
    takesSnapshots: values['snapshots'] === true,
    protocol,
    quorums: quorumsOf(values, names, protocol),
    onBrokenPick: oneOf(values, 'on-broken-pick', ['stop', 'choose']),
    reads: oneOf(values, 'reads', ['log', 'index', 'lease', 'local']),
    rules: rulesOf(values),
    unsafeQuorums: values['unsafe-quorums'] === true,
    roundsBy: roundsByOf(values),
    settings: {
      protocol,
      reads: text(values, 'reads') ?? 'log',
      'on-broken-pick': text(values, 'on-broken-pick') ?? 'stop',
      votes: text(values, 'votes') ?? defaultProtocolOptions.votes,
      recovery: text(values, 'recovery') ?? defaultProtocolOptions.recovery,
      'first-leader': text(values, 'first-leader') ?? defaultProtocolOptions.firstLeader,
      mutant: text(values, 'mutant') ?? 'none',
    },
  };
}

/** The configuration of the replica for these options. */
export function configurationOf(options: NodeOptions): ReplicaConfiguration {
  const { names, id, quorums, unsafeQuorums, onBrokenPick, reads, roundsBy } = options;
  return {
    self: names.indexOf(id),
    names,
    quorums: quorumFamily(quorums),
    unsafeQuorums,
    onBrokenPick,
    reads,
    roundsBy,
  };
}

function parsed(argv: readonly string[]): ArgumentValues {
  const one = { type: 'string' } as const;
  try {
    return parseArgs({
      args: [...argv],
      options: {
        id: one,
        nodes: one,
        peer: { type: 'string', multiple: true },
        'listen-host': one,
        'peer-port': one,
        'client-port': one,
        'admin-port': one,
        data: one,
        trace: one,
        'record-inputs': { type: 'boolean' },
        snapshots: { type: 'boolean' },
        protocol: one,
        phase1: one,
        classic: one,
        fast: one,
        'quorum-system': one,
        'on-broken-pick': one,
        reads: one,
        'unsafe-quorums': { type: 'boolean' },
        'rounds-by': one,
        votes: one,
        recovery: one,
        'first-leader': one,
        mutant: one,
      },
    }).values;
  } catch (error) {
    // the message of the parser may have several lines; the first one names the problem
    const [message = ''] = errorMessage(error).split('\n');
    throw new NodeUsageError(`${message} Run with --help for the options.`, { cause: error });
  }
}

/** Rounds by request are for tests only, because such a cluster recovers from no failure and holds no leases. */
function roundsByOf(values: ArgumentValues): RoundsBy {
  const roundsBy = oneOf(values, 'rounds-by', ['timeouts', 'request']);
  if (roundsBy === 'request' && values['unsafe-quorums'] !== true)
    throw new NodeUsageError('--rounds-by request is only for nodes with --unsafe-quorums.');
  return roundsBy;
}

function rulesOf(values: ArgumentValues): Rules {
  const options: ProtocolOptions = {
    votes: oneOf(values, 'votes', protocolChoices.votes),
    recovery: oneOf(values, 'recovery', protocolChoices.recovery),
    firstLeader: oneOf(values, 'first-leader', protocolChoices.firstLeader),
  };
  return rulesWith(mutantRules(values), options);
}

function mutantRules(values: ArgumentValues): Rules {
  const name = text(values, 'mutant');
  if (name === undefined) return paxosRules;
  const mutant = mutants.get(name);
  if (mutant !== undefined) return mutant.rules;
  const bug = dataBugs.get(name);
  if (bug !== undefined) return { ...paxosRules, ...bug.rules };
  throw new NodeUsageError(`unknown mutant "${name}"; there are ${mutantNames.join(', ')}.`);
}

function peersOf(values: ArgumentValues, id: string, names: readonly string[]): NodeOptions['peers'] {
  const given = values['peer'];
  const peers = new Map<string, { host: string; port: number }>();
  for (const peer of Array.isArray(given) ? given : []) {
    const match = /^(?<name>[^=]+)=(?<host>.+):(?<port>\d+)$/.exec(String(peer));
    const { name, host, port: portText } = match?.groups ?? {};
    if (name === undefined || host === undefined || !names.includes(name) || Number(portText) > portMax) {
      throw new NodeUsageError(`--peer ${String(peer)} is not NAME=HOST:PORT with a name from --nodes.`);
    }
    peers.set(name, { host, port: Number(portText) });
  }
  const missing = names.filter((name) => name !== id && !peers.has(name));
  if (missing.length > 0) throw new NodeUsageError(`--peer is missing for ${missing.join(', ')}.`);
  return peers;
}
