import { quorumsArgument, zooCfgNamed } from '#definitions';
import { type QuorumSystem, systemText, type ZooCfg } from '#quorums';

/** Whose commands and files a runbook has. For ZooKeeper, each end has its `zoo.cfg`, or none if it was named in another way. */
export type StepWords =
  | Readonly<{ kind: 'quorums' | 'etcdctl' }>
  | Readonly<{ kind: 'zoo.cfg'; today: ZooCfg | null; candidate: ZooCfg | null }>;

/** `action` continues a sentence. Each command is one line for a shell. */
export type Instruction = Readonly<{ action: string; commands: readonly string[] }>;

/** One step of a runbook. `system`: the quorums that count after it. */
export type WordedStep = Instruction &
  Readonly<{
    system: QuorumSystem;
    /** What has to hold before the next step, as a sentence. */
    waitFor: string;
    /** How to undo it. */
    back: Instruction;
  }>;

/** `name`: the sizes, or a file beside the page. `zooCfg`: the content of that file, if it is no JSON. */
export type SettingFile = Readonly<{ name: string; zooCfg?: string }>;

/** How an operator makes a change. */
export type Runbook = Readonly<{
  /** Only a step that restarts nodes has a file. */
  steps: readonly (WordedStep & Readonly<{ file?: SettingFile }>)[];
  /** The file for the way back from the first step. */
  today?: SettingFile;
  /** What the operator has to know first, as sentences. */
  notes: readonly string[];
  /** The shell variables. A pattern stands for the names that the commands really use, and a text for one that a program reads. */
  variables: readonly (readonly [names: RegExp | string, meaning: string])[];
}>;

/** The words that fit `--system`, and the new and the old quorums as the user named them. @throws UsageError */
export function stepWords(
  system: string | undefined,
  named: readonly [candidate: string | undefined, today: string | undefined],
): StepWords {
  if (system === 'etcd') return { kind: 'etcdctl' };
  const [candidate = null, today = null] = named.map(zooCfgNamed);
  return system === 'zookeeper' || candidate || today ? { kind: 'zoo.cfg', today, candidate } : { kind: 'quorums' };
}

/** Sizes as they are typed, and other quorums as they are printed. */
export function shortText(system: QuorumSystem): string {
  return system.kind === 'cardinality' ? quorumsArgument(system) : systemText(system);
}

/** Sizes need no file. */
export function settingName(system: QuorumSystem, file: string): string {
  return system.kind === 'cardinality' ? quorumsArgument(system) : file;
}
