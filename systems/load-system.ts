import { builtInTools, paxos } from '#cluster-node/system';
import {
  changeMethodOf,
  definitionOptions,
  type LoadedDefinition,
  type Settled,
  type StatedQuorums,
  statedQuorums,
  systemOf,
} from '#definitions';
import type { OptionHelp, TestedSystem } from '#harness/plan';
import { type ChangeMethod, definitionTests, planMeasurement, type RolloutTools } from '#rollout';
import { controller, loadDefinition } from './load-definition.ts';

/** The options of `run` that some system takes. */
export const systemOptions: Readonly<Record<string, OptionHelp>> = { ...definitionOptions, ...paxos.options };

/** A system that is not loaded yet, with the tools that come with it. */
export type NamedSystem = RolloutTools &
  Readonly<{
    /** Starts nothing. @throws UsageError */
    load(settled?: Settled): Promise<TestedSystem>;
    /** Whether loading may need files, secrets or containers that only this machine has. */
    needsThisMachine: boolean;
    /** Whether `hunt` draws scenarios for a simulator of its own, instead of plans for `run`. */
    huntsScenarios: boolean;
    /** Whether it is a user's definition that says nothing about quorums, so that it may or may not have any. */
    isSilentOnQuorums: () => Promise<boolean>;
    /** What its software does with its quorums, and how its nodes get new ones. @throws UsageError if it states no quorums */
    quorums: () => Promise<StatedQuorums & Readonly<{ changeMethod: ChangeMethod }>>;
  }>;

/** The system that `--system` names. Commands ask it for its tools, and never for its name. */
export function systemNamed(source: string = paxos.name): NamedSystem {
  if (source === paxos.name)
    return {
      ...builtInTools,
      load: async () => paxos,
      isSilentOnQuorums: async () => false,
      quorums: async () => ({
        model: { rounds: 'owned', settable: 'sizes', catchesUp: true },
        whyNotGiven: () => null,
        changeMethod: 'log',
      }),
      needsThisMachine: false,
      huntsScenarios: true,
    };
  return {
    load: async (settled) => systemOf(await loadDefinition(source, { settled })),
    isSilentOnQuorums: async () => {
      const { isBundled, definition } = await loadDefinition(source);
      return isBundled !== true && (definition.quorums ?? definition.quorumModel) === undefined;
    },
    quorums: async () => {
      const loaded = await loadDefinition(source);
      return { ...statedQuorums(loaded), changeMethod: changeMethodOf(loaded.definition) };
    },
    needsThisMachine: true,
    huntsScenarios: false,
    testSource: async (candidate, options) =>
      definitionTests(await loadDefinition(source), candidate, { ...options, system: source }),
    planMeasurement: async (request) => planMeasurement(await loadDefinition(source), request),
  };
}

/** The system that `--system` names, or that a definition describes. Starts nothing. @throws UsageError */
export function loadSystem(source?: string | LoadedDefinition, settled?: Settled): Promise<TestedSystem> {
  return typeof source === 'object' ? systemOf({ ...source, controller }) : systemNamed(source).load(settled);
}
