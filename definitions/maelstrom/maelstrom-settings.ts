import { decimalNumber, jsonOrNull, oneOf, UsageError, wholeNumber } from '#foundation';
import type { AppendOptions } from '#interfaces';
import type { Settings } from '../definition.ts';
import { serviceNames } from './services.ts';
import { type TopologyName, topologyNames } from './topology.ts';

/** Most are flags of Maelstrom, with its defaults. `args`: those of the program, as JSON. `nodes`: their names, with commas. */
export const settingDefaults = {
  args: '[]',
  nodes: '',
  latency: '0',
  'latency-dist': 'constant',
  topology: 'grid',
  availability: '0',
  'key-count': '10',
  'max-txn-length': '4',
  'max-writes-per-key': '16',
  'log-net-send': 'false',
  'log-net-recv': 'false',
} as const;

export type MaelstromSettings = Readonly<{
  args: readonly string[];
  /** Null: n0, n1, … */
  nodes: readonly string[] | null;
  latencyMs: number;
  distribution: 'constant' | 'uniform' | 'exponential';
  topology: TopologyName;
  /** The share of operations that have to succeed. */
  availability: number;
  lists: AppendOptions;
  logs: Readonly<Record<'send' | 'recv', boolean>>;
}>;

/** `given`: those that differ from the defaults. @throws UsageError */
export function maelstromSettings(given: Settings): MaelstromSettings {
  const texts = { ...settingDefaults, ...given };
  const count = (name: keyof typeof settingDefaults): number => wholeNumber(`--${name}`, texts[name], 1, 100_000);
  const args = jsonOrNull(texts.args);
  if (!Array.isArray(args)) throw new UsageError('--set args takes a list in JSON, such as ["--fast"].');
  const { availability }: Settings = texts;
  return {
    args: args.map(String),
    nodes: texts.nodes === '' ? null : nodeNames(texts.nodes),
    latencyMs: wholeNumber('--latency', texts.latency, 0, 100_000),
    distribution: oneOf('--latency-dist', texts['latency-dist'], ['constant', 'uniform', 'exponential']),
    topology: oneOf('--topology', texts.topology, topologyNames),
    availability:
      availability === 'total'
        ? 1
        : decimalNumber('--availability', texts.availability, { min: 0, max: 1, word: 'total' }),
    lists: {
      keysInUse: count('key-count'),
      appendsPerKey: count('max-writes-per-key'),
      microsMax: count('max-txn-length'),
    },
    logs: { send: given['log-net-send'] === 'true', recv: given['log-net-recv'] === 'true' },
  };
}

function nodeNames(text: string): readonly string[] {
  const names = text.split(',').map((name) => name.trim());
  const wrong = names.find(
    (name, place) =>
      !/^(?!c\d|clients$)[a-z][\w-]*$/i.test(name) || serviceNames.includes(name) || names.indexOf(name) < place,
  );
  if (wrong === undefined) return names;
  throw new UsageError(`--nodes takes different names such as n1,n2, not "${wrong}". For a number, use --node-count.`);
}
