import { exitStatus, oneOf, UsageError, wholeNumber } from '#foundation';
import { majority } from '#quorums';
import { listText, type Preference, settingsList } from '#quorums/report';
import { printResult } from '../print.ts';
import { type AskedCircumstances, askedCircumstances } from './asked-circumstances.ts';
import { type AskedModel, askedModel, quorumsOfSystem } from './asked-model.ts';

/** The options of `quorum list` as parsed by commander. */
export type ListOptions = AskedCircumstances &
  AskedModel &
  Readonly<{ classicOnly?: boolean; prefer?: string; all?: boolean; json?: boolean }>;

const preferences: readonly Preference[] = ['crashes', 'fast-latency', 'leader-change'];

/** Longer lists are hard to read. */
const nodesMax = 31;

/** Lists the safe settings for a number of nodes, best first. */
export async function listCommand(nodes: string, options: ListOptions): Promise<number> {
  const prefer = options.prefer === undefined ? 'crashes' : oneOf('--prefer', options.prefer, preferences);
  const model = await askedModel(options);
  const count = wholeNumber('the number of nodes', nodes, 1, nodesMax);
  const stated = await quorumsOfSystem(options.system);
  const withFast = { kind: 'cardinality', ...majority(count), fast: count } as const;
  const canBeFast = (model.settable ?? 'sizes') === 'sizes' && (stated?.whyNotGiven(withFast) ?? null) === null;
  const hasFastRounds = options.classicOnly !== true && canBeFast;
  if (!hasFastRounds && prefer === 'fast-latency') {
    throw new UsageError(
      `--prefer fast-latency and ${options.classicOnly === true ? '--classic-only' : 'a system without fast rounds'} cannot be combined.`,
    );
  }
  const list = settingsList(
    { nodes: count, hasFastRounds, prefer, all: options.all === true },
    askedCircumstances(options, [{ kind: 'cardinality', ...majority(count) }], model),
  );
  printResult(options, list, () => listText(list));
  return exitStatus.valid;
}
