import { builtInTest } from '#cluster-node/simulator';
import { paxos, paxosQuorums, paxosSubject } from '#cluster-node/system';
import { changeMethodOf, definitionOptions, type Settled, type StatedQuorums, statedQuorums } from '#definitions';
import type { OptionHelp, TestedSystem } from '#harness/plan';
import { type ChangeMethod, definedSubject, type QuorumSubject, type SubjectOptions } from '#rollout';
import { loadDefinition, loadSystem } from '#systems';

/** The options of `run` that some system takes. */
export const systemOptions: Readonly<Record<string, OptionHelp>> = { ...definitionOptions, ...paxos.options };

/** A system that is not loaded yet. */
export type NamedSystem = Readonly<{
  /** Starts nothing. @throws UsageError */
  load(settled?: Settled): Promise<TestedSystem>;
  /** What its software does with its quorums, and how its nodes get new ones. @throws UsageError if it states no quorums */
  quorums: () => Promise<StatedQuorums & Readonly<{ changeMethod: ChangeMethod }>>;
  /** The system as `quorum certify` and `quorum measure` take it. Starts nothing. @throws UsageError */
  subject: (options: SubjectOptions) => Promise<QuorumSubject>;
}>;

/** The system that `--system` names. The built-in node gets its simulator here. */
export function namedSystem(source: string = paxos.name): NamedSystem {
  if (choosesBuiltIn({ system: source }))
    return {
      load: async () => builtInNode,
      quorums: async () => paxosQuorums,
      subject: async (options) => paxosSubject(builtInNode, options),
    };
  return {
    load: (settled) => loadSystem(source, settled),
    quorums: async () => {
      const loaded = await loadDefinition(source);
      return { ...statedQuorums(loaded), changeMethod: changeMethodOf(loaded.definition) };
    },
    subject: async (options) => definedSubject(await loadDefinition(source), source, options),
  };
}

/** Whether the options of a command choose the built-in node, which needs no file, secret or container of this machine. */
export function choosesBuiltIn({
  system = paxos.name,
  antithesis,
}: Readonly<{ system?: string | undefined; antithesis?: string | undefined }>): boolean {
  return antithesis === undefined && system === paxos.name;
}

const builtInNode: typeof paxos = { ...paxos, open: builtInTest };
