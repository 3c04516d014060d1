import { anomaliesForbiddenBy, consistencyModel, ModelError } from '#checker';
import { durationMs, oneOf, UsageError, wholeNumber } from '#foundation';
import type { RunRequest } from '#harness/plan';
import type { GivenOption } from '#interfaces';
import { nodeSetNodesMax } from '#quorums';
import { maelstromSettings, settingDefaults } from './maelstrom-settings.ts';
import { programToStart, sourceOf } from './node-program.ts';
import { protocols } from './requests.ts';

/** The flags of Maelstrom that were given, by their names without dashes in front. `true`: one without a value. */
export type MaelstromOptions = Readonly<Record<string, string | true>>;

/** `typed`: the flags for the `Reproduce:` line. `notes`: sentences for the user. */
export type MaelstromRun = Readonly<{
  system: string;
  request: RunRequest & Readonly<{ workload: string; nodes: string; set: readonly string[] }>;
  typed: readonly GivenOption[];
  notes: readonly string[];
}>;

/** Turns a command line of Maelstrom into the options of `run`. `args`: those of the program. Starts nothing. @throws UsageError */
export function maelstromRun(options: MaelstromOptions, args: readonly string[]): MaelstromRun {
  const { workload: _workload, bin: _bin, ...flags } = options;
  const texts = Object.fromEntries(Object.entries(options).map(([name, value]) => [name, String(value)]));
  const { workload = 'lin-kv', bin = '', rate, concurrency, nemesis = '', 'node-count': nodeCount } = texts;
  oneOf('--workload', workload, Object.keys(protocols));
  const program = programToStart(bin);
  const set = Object.fromEntries(
    Object.entries({ ...texts, ...(args.length > 0 && { args: JSON.stringify(args) }) }).filter(
      ([name]) => name in settingDefaults && (name !== 'nodes' || nodeCount === undefined),
    ),
  );
  const count = wholeNumber(
    '--node-count',
    nodeCount ?? String(maelstromSettings(set).nodes?.length ?? 5),
    1,
    nodeSetNodesMax,
  );
  const asked = ['', 'none'].includes(nemesis)
    ? []
    : nemesis.split(',').map((word) => oneOf('--nemesis', word.trim(), ['partition', 'kill', 'pause']));
  const faults = [...new Set(asked)].filter((fault) => fault !== 'partition' || count > 1);
  const timeLimitMs = durationMs('--time-limit', texts['time-limit'] ?? '60', { bare: 'seconds' });
  // Its interval is that between a fault and its heal. Each kind needs a window.
  const intervalMs = durationMs('--nemesis-interval', texts['nemesis-interval'] ?? '10', { bare: 'seconds' });
  const windows = Math.max(1, faults.length, Math.round(timeLimitMs / (2 * intervalMs)));
  const models = texts['consistency-models'];
  return {
    system: sourceOf(program),
    request: {
      workload,
      nodes: String(count),
      set: Object.entries(set).map(([name, value]) => `${name}=${value}`),
      nemesis: faults.join(',') || 'none',
      timeLimit: `${timeLimitMs}ms`,
      nemesisInterval: `${Math.max(1, Math.floor(timeLimitMs / windows))}ms`,
      ...(rate !== undefined && { rate }),
      ...(concurrency !== undefined && { concurrency }),
      ...(models !== undefined && workload.startsWith('txn-') && { consistency: strongestModel(models) }),
    },
    typed: Object.entries(flags),
    notes: count === 1 && asked.includes('partition') ? ['one node has no links, so there will be no partition'] : [],
  };
}

/** The model of a list that forbids all that the others do. @throws UsageError */
function strongestModel(list: string): string {
  try {
    const models = list.split(',').map((name) => consistencyModel(name.trim()));
    const found = models.find((model) => anomaliesForbiddenBy([model]).size === anomaliesForbiddenBy(models).size);
    if (found !== undefined) return found;
  } catch (error) {
    throw error instanceof ModelError ? new UsageError(`--consistency-models: ${error.message}`) : error;
  }
  throw new UsageError(`--consistency-models ${list}: none of them implies the others. Test one at a time.`);
}
