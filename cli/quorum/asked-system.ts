import { readQuorums, zooCfgNamed } from '#definitions';
import { shellQuoted, UsageError, wholeNumber } from '#foundation';
import { assertMeaningfulSystem, fromLamport, QuorumSettingError, type QuorumSystem } from '#quorums';
import { say } from '../print.ts';

/**
 * The options that select a quorum system: the sizes N, L, R and F; or N, eF and eC from Lamport's Fast Paxos; or a file, as in
 * `run`.
 */
export type AskedSystem = Readonly<{
  quorums?: string;
  nodes?: string;
  phase1?: string;
  classic?: string;
  fast?: string;
  eF?: string;
  eC?: string;
}>;

/** The quorum file, from the argument or from --quorums. @throws UsageError when both are given */
export function askedFile(file: string | undefined, { quorums }: AskedSystem): string | undefined {
  if (file !== undefined && quorums !== undefined) {
    throw new UsageError(`${file} and --quorums cannot be combined; both name quorums.`);
  }
  return file ?? quorums;
}

const waysToAsk =
  'give N/L/R/F, a file, the options --nodes, --phase1, --classic and optionally --fast, or --nodes, --eF and --eC.';

/** Larger than any valid size, so that a size above the number of nodes gets its own error message. */
const sizeMax = 1_000_000;

/**
 * The quorum system from a file, from `N/L/R/F`, from `N=5 L=3 R=3 F=4` or from options. Without F there are no fast rounds.
 * @throws UsageError if the system is missing, given twice or impossible, or if the file has different quorums for each round
 */
export function askedSystem(file: string | undefined, sizes: AskedSystem): QuorumSystem {
  const asked = askedQuorums(file, sizes);
  if ('kind' in asked) return asked;
  throw new UsageError(
    `${file ?? 'this'} has different quorums for each round; only "ballotproof quorum check" reads such a file.`,
  );
}

/** Like `askedSystem`, but also accepts a file with a quorum system for each round. @throws UsageError */
export function askedQuorums(file: string | undefined, sizes: AskedSystem): QuorumSystem | readonly QuorumSystem[] {
  if (file === undefined) return meaningful(() => systemOfSizes(sizes));
  const [first] = Object.entries(onlySizes(sizes)).filter(([, size]) => size !== undefined);
  if (first !== undefined) throw new UsageError(`${file} and --${first[0]} cannot be combined; both set the quorums.`);
  if (file.trim() === '') throw new UsageError(`the argument is empty: ${waysToAsk}`);
  const zooCfg = zooCfgNamed(file);
  if (zooCfg?.entries.size === 0)
    say(`warning: ${file} has no server lines, so it is one standalone server, which counts as server.1`);
  const [spaced] = zooCfg?.spacedKeys ?? [];
  if (spaced !== undefined)
    say(`warning: ${file}: ZooKeeper may refuse spaces in or after a value, as in ${spaced}; remove them`);
  return readQuorums(file);
}

/** The command-line arguments that select the same system. */
export function askedAgain(file: string | undefined, sizes: AskedSystem): string {
  if (file !== undefined) return shellQuoted(file);
  return Object.entries(onlySizes(sizes))
    .flatMap(([option, size]) => (size === undefined ? [] : [`--${option} ${size}`]))
    .join(' ');
}

/** Drops all other options that commander passes. */
function onlySizes({
  nodes,
  phase1,
  classic,
  fast,
  eF,
  eC,
}: AskedSystem): Readonly<Record<string, string | undefined>> {
  return { nodes, phase1, classic, fast, eF, eC };
}

function systemOfSizes(sizes: AskedSystem): QuorumSystem {
  if (sizes.eF !== undefined || sizes.eC !== undefined) return systemOfCrashes(sizes);
  return {
    kind: 'cardinality',
    nodes: needed('nodes', sizes.nodes, 1),
    phase1: needed('phase1', sizes.phase1, 1),
    classic: needed('classic', sizes.classic, 1),
    fast: sizes.fast === undefined ? null : wholeNumber('--fast', sizes.fast, 1, sizeMax),
  };
}

function systemOfCrashes(sizes: AskedSystem): QuorumSystem {
  for (const option of ['phase1', 'classic', 'fast'] as const) {
    if (sizes[option] !== undefined) {
      throw new UsageError(`--${option} cannot be combined with --eF and --eC.`);
    }
  }
  const setting = fromLamport({
    nodes: needed('nodes', sizes.nodes, 1),
    fastCrashes: needed('eF', sizes.eF, 0),
    classicCrashes: needed('eC', sizes.eC, 0),
  });
  return { kind: 'cardinality', ...setting };
}

function needed(option: string, text: string | undefined, min: number): number {
  if (text !== undefined) return wholeNumber(`--${option}`, text, min, sizeMax);
  throw new UsageError(`--${option} is missing: ${waysToAsk}`);
}

/** @throws UsageError for impossible sizes */
function meaningful(make: () => QuorumSystem): QuorumSystem {
  try {
    const system = make();
    assertMeaningfulSystem(system);
    return system;
  } catch (error) {
    if (error instanceof QuorumSettingError) throw new UsageError(`${error.message}.`);
    throw error;
  }
}
