import { mutants, type ProtocolOptions, protocolChoices, type ReadMode } from '#cluster-node';
import { JsonReader } from '#foundation';
import { nodeNames, parseQuorumSystem, QuorumSettingError, type QuorumSystem } from '#quorums';
import { parseFault } from './parse-fault.ts';
import { parseMessageRule } from './parse-message-rule.ts';
import { parseOperations } from './parse-operation.ts';
import { ScenarioError } from './scenario-error.ts';
import { longestMs, type SimScenario } from './sim-scenario.ts';

const keys: readonly (keyof SimScenario)[] = [
  'version',
  'because',
  'seed',
  'system',
  'reads',
  'onBrokenPick',
  'roundsBy',
  'votesPerPart',
  'keptInstances',
  'snapshotBytes',
  'uptimeMs',
  'protocol',
  'judgedBy',
  'mutant',
  'network',
  'disk',
  'clockRates',
  'operations',
  'faults',
  'messages',
  'healAtMs',
  'settleMs',
  'lostForGood',
];
const readModes: readonly ReadMode[] = ['log', 'index', 'lease', 'local'];
/** More would not fit into the message of a real node. */
const votesPerPartMax = 100_000;
const keptInstancesMax = 1_000_000;
const snapshotBytesMax = 2 ** 30;
const uptimeMsMax = 1e12;
const mutantNames: readonly string[] = [...mutants.keys()];

/**
 * Reads a scenario from the parsed JSON of a file.
 * @throws ScenarioError with one line that names the place and the expected value; also for features that the simulator
 * lacks
 */
export function parseScenario(value: unknown): SimScenario {
  const field = new JsonReader(value, 'the scenario', ScenarioError).fields(keys);
  const system = parseSystem(field('system').value);
  const nodes = nodeNames(system);
  const roundsBy = field('roundsBy').oneOf(['timeouts', 'request'] as const);
  const votesPerPart = field('votesPerPart').optional((item) => item.wholeNumberFrom(1, votesPerPartMax));
  const keptInstances = field('keptInstances').optional((item) => item.wholeNumberFrom(0, keptInstancesMax));
  const snapshotBytes = field('snapshotBytes').optional((item) => item.wholeNumberFrom(1, snapshotBytesMax));
  const uptimeMs = field('uptimeMs').optional((item) => item.wholeNumberFrom(0, uptimeMsMax));
  const judgedBy = field('judgedBy').optional((item) => item.oneOf(['clients'] as const));
  const protocol = field('protocol').optional(parseProtocol);
  return {
    version: field('version').oneOf([2] as const),
    because: field('because').text(),
    seed: field('seed').wholeNumberFrom(0, Number.MAX_SAFE_INTEGER),
    system,
    reads: field('reads').oneOf(readModes),
    onBrokenPick: field('onBrokenPick').oneOf(['stop', 'choose'] as const),
    roundsBy,
    ...(votesPerPart === undefined ? {} : { votesPerPart }),
    ...(keptInstances === undefined ? {} : { keptInstances }),
    ...(snapshotBytes === undefined ? {} : { snapshotBytes }),
    ...(uptimeMs === undefined ? {} : { uptimeMs }),
    ...(protocol === undefined ? {} : { protocol }),
    ...(judgedBy === undefined ? {} : { judgedBy }),
    mutant: field('mutant').value === null ? null : field('mutant').oneOf(mutantNames),
    network: parseNetwork(field('network')),
    disk: parseDisk(field('disk')),
    clockRates: parseClockRates(field('clockRates'), nodes),
    operations: parseOperations(field('operations'), nodes),
    faults: field('faults').list((item) => parseFault(item, nodes, roundsBy)),
    messages: field('messages').list((item) => parseMessageRule(item, nodes)),
    healAtMs: field('healAtMs').numberFrom(0, longestMs),
    settleMs: field('settleMs').numberFrom(0, longestMs),
    lostForGood: field('lostForGood').list((item) => item.oneOf(nodes)),
  };
}

function parseProtocol(reader: JsonReader): Partial<ProtocolOptions> {
  const field = reader.fields(Object.keys(protocolChoices));
  const votes = field('votes').optional((item) => item.oneOf(protocolChoices.votes));
  const recovery = field('recovery').optional((item) => item.oneOf(protocolChoices.recovery));
  const firstLeader = field('firstLeader').optional((item) => item.oneOf(protocolChoices.firstLeader));
  return {
    ...(votes === undefined ? {} : { votes }),
    ...(recovery === undefined ? {} : { recovery }),
    ...(firstLeader === undefined ? {} : { firstLeader }),
  };
}

function parseSystem(value: unknown): QuorumSystem {
  try {
    return parseQuorumSystem(value);
  } catch (error) {
    if (error instanceof QuorumSettingError) throw new ScenarioError(`the scenario: ${error.message}`);
    throw error;
  }
}

function parseNetwork(reader: JsonReader): SimScenario['network'] {
  const field = reader.fields(['delayMinMs', 'delayMaxMs', 'straggling', 'lost', 'duplicated']);
  const fraction = (key: string): number => field(key).numberFrom(0, 1);
  const delayMinMs = field('delayMinMs').numberFrom(0, longestMs);
  return {
    delayMinMs,
    delayMaxMs: field('delayMaxMs').numberFrom(delayMinMs, longestMs),
    straggling: fraction('straggling'),
    lost: fraction('lost'),
    duplicated: fraction('duplicated'),
  };
}

function parseDisk(reader: JsonReader): SimScenario['disk'] {
  const field = reader.fields(['syncMinMs', 'syncMaxMs', 'garbled']);
  const syncMinMs = field('syncMinMs').numberFrom(0, longestMs);
  const garbled = field('garbled').optional((item) => item.numberFrom(0, 1));
  return {
    syncMinMs,
    syncMaxMs: field('syncMaxMs').numberFrom(syncMinMs, longestMs),
    ...(garbled === undefined ? {} : { garbled }),
  };
}

function parseClockRates(reader: JsonReader, nodes: readonly string[]): Record<string, number> {
  const field = reader.fields(nodes);
  return Object.fromEntries(
    nodes.flatMap((node): [string, number][] => {
      const rate = field(node).optional((item) => item.numberFrom(0.01, 100));
      return rate === undefined ? [] : [[node, rate]];
    }),
  );
}
