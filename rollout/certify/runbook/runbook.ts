import { quorumsArgument, zooCfgNamed } from '#definitions';
import { type QuorumSystem, systemText, type ZooCfg } from '#quorums';

/** Whose commands and files a runbook has. For ZooKeeper, each end has its `zoo.cfg`, or none if it was named in another way. */
export type StepWords =
  | Readonly<{ kind: 'quorums' | 'etcdctl' }>
  | Readonly<{ kind: 'zoo.cfg'; today: ZooCfg | null; candidate: ZooCfg | null }>;

/** `action` continues a sentence. The last commands fail unless the first ones have taken effect. `guardedSteps` joins them into a block. */
export type Instruction = Readonly<{ action: string; commands: readonly string[] }>;

/** One step of a runbook. `system`: the quorums that count after it. */
export type WordedStep = Instruction &
  Readonly<{
    system: QuorumSystem;
    /** What its commands wait for, and what to do if they fail, as sentences. */
    waitFor: string;
    /** How to undo it. */
    back: Instruction;
    /** Whether its way back is also that of the step before it, and undoes both (default: no). */
    sharesWayBack?: boolean;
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

/** The shell variables of this form that the commands use. */
export function variablesIn(instructions: readonly Instruction[], pattern: RegExp): readonly string[] {
  const used = new RegExp(String.raw`(?<=\$\{?)${pattern.source}\b`, 'g');
  return [...new Set(instructions.flatMap(({ commands }) => commands.join('\n').match(used) ?? []))];
}

/** Sizes as they are typed, and other quorums as they are printed. */
export function shortText(system: QuorumSystem): string {
  return system.kind === 'cardinality' ? quorumsArgument(system) : systemText(system);
}

/** Sizes need no file. */
export function settingName(system: QuorumSystem, file: string): string {
  return system.kind === 'cardinality' ? quorumsArgument(system) : file;
}
