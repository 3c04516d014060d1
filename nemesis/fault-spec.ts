import { assertNever, nearestWord } from '#foundation';
import type { Zone } from '#quorums';
import { type ClockVariant, isClockVariant } from './clock.ts';
import { faultVariants, faultWords, isFaultKind } from './fault-kinds.ts';
import { FaultPlanError } from './fault-plan-error.ts';
import { isLinkVariant, type LinkVariant } from './link-trouble.ts';
import type { NodeTroubleKind } from './node-trouble.ts';
import { isAimed, isPartitionVariant, type PartitionVariant, partitionShapes } from './partition.ts';
import { isQuorumVariant, type QuorumVariant } from './quorum/quorum-variant.ts';
import { type LinkTarget, type Target, type TargetWord, targetWords } from './target.ts';

/** One fault of `--nemesis`. null: the schedule chooses. */
export type SingleSpec = LinkSpec | NodesSpec;

/** `text`: the fault as given by the user. */
type LinkSpec = Readonly<{
  text: string;
  kind: 'link';
  variants: readonly LinkVariant[] | null;
  target: Target | LinkTarget | null;
}>;

type NodesSpec = Readonly<{ text: string; target: Target | null }> &
  (
    | Readonly<{ kind: 'partition'; variants: readonly PartitionVariant[] | null }>
    | Readonly<{ kind: 'clock'; variants: readonly ClockVariant[] | null }>
    | Readonly<{ kind: 'quorum'; variants: readonly QuorumVariant[] | null }>
    | Readonly<{ kind: NodeTroubleKind; variants: readonly string[] | null }>
    | Readonly<{ kind: 'quorums'; variants: null }>
    | Readonly<{ kind: 'own'; name: string; variants: null }>
  );

/** One entry of `--nemesis`: a fault, or several that overlap. */
export type FaultSpec =
  | SingleSpec
  | Readonly<{ text: string; kind: 'overlap'; parts: readonly SingleSpec[]; variants: null; target: null }>;

/** The names that entries may use besides node names. */
export type FaultNames = Readonly<{
  /** Custom faults from the system definition (default: none). */
  ownFaults?: readonly string[];
  /** Default: none. */
  zones?: readonly Zone[];
}>;

/**
 * Parses the value of `--nemesis`: `KIND[:VARIANT][@TARGET]`, separated by commas, for example
 * `partition,kill@majority,partition:isolate@leader`. Faults joined by `+` overlap. `none` is the empty list.
 * @throws FaultPlanError with the entry and the nearest valid word
 */
export function parseFaultSpecs(text: string, nodes: readonly string[], names: FaultNames = {}): readonly FaultSpec[] {
  const entries = text.split(',').map((entry) => entry.trim());
  if (entries.length === 1 && entries[0] === 'none') return [];
  return entries.map((entry) => {
    const parts = entry.split('+').map((part) => parseFault(part.trim(), nodes, names));
    const [only] = parts;
    return parts.length === 1 && only !== undefined ? only : overlapOf(entry, parts);
  });
}

/** The faults of an entry: several if they overlap. */
export function partsOf(spec: FaultSpec): readonly SingleSpec[] {
  return spec.kind === 'overlap' ? spec.parts : [spec];
}

/** Whether two faults can be in force, and be observed, at the same time. */
export function canOverlap(one: SingleSpec, other: SingleSpec): boolean {
  const hitsLinks = ({ kind }: SingleSpec): boolean => kind === 'partition' || kind === 'link';
  const isAlone = ({ kind }: SingleSpec): boolean => kind === 'quorum' || kind === 'quorums';
  if (isAlone(one) || isAlone(other)) return false;
  if (hitsLinks(one) || hitsLinks(other)) return true;
  const areNamed = one.target?.kind === 'node' && other.target?.kind === 'node';
  return areNamed && one.target.node !== other.target.node;
}

function overlapOf(text: string, parts: readonly SingleSpec[]): FaultSpec {
  for (const [place, one] of parts.entries()) {
    for (const other of parts.slice(place + 1)) {
      if (canOverlap(one, other)) continue;
      const reason = [one, other].some(({ kind }) => kind === 'quorum' || kind === 'quorums')
        ? 'quorum faults and quorum changes cannot be combined with other faults'
        : `name different nodes for them, such as ${one.kind}@n1+${other.kind}@n2`;
      throw new FaultPlanError(`"${text}": ${one.text} and ${other.text} cannot hit the same node; ${reason}.`);
    }
  }
  return { text, kind: 'overlap', parts, variants: null, target: null };
}

function parseFault(text: string, nodes: readonly string[], names: FaultNames): SingleSpec {
  const { ownFaults = [], zones = [] } = names;
  const { kindWord, variantWord, targetWord } = partsOfProcessFault(text, ownFaults) ?? partsOfText(text);
  const target = targetWord === undefined ? null : parseTarget(targetWord, nodes, zones);
  const refuseVariant = (): void => {
    if (variantWord !== undefined) throw new FaultPlanError(`"${text}": ${kindWord} has no variants.`);
  };
  if (ownFaults.includes(kindWord)) {
    refuseVariant();
    return { text, kind: 'own', name: kindWord, variants: null, target: withoutLink(text, target) };
  }
  if (!isFaultKind(kindWord) || !faultWords.includes(kindWord)) {
    throw unknownWord('kind of fault', kindWord, [...faultWords, ...ownFaults, 'none']);
  }
  const kind = kindWord;
  if (faultVariants[kind].length === 0) refuseVariant();
  switch (kind) {
    case 'partition': {
      const variants = variantWord === undefined ? null : parseShapes(variantWord, text, nodes.length);
      if (target !== null && variants?.some((variant) => !isAimed(variant))) {
        throw new FaultPlanError(`"${text}": partition "${variantWord}" takes no target; leave out "@${targetWord}".`);
      }
      return { text, kind, variants, target: withoutLink(text, target) };
    }
    case 'link':
      return { text, kind, variants: variantsOf(kind, variantWord, isLinkVariant), target };
    case 'clock':
      return { text, kind, variants: variantsOf(kind, variantWord, isClockVariant), target: withoutLink(text, target) };
    case 'quorum':
      if (targetWord === undefined) {
        return { text, kind, variants: variantsOf(kind, variantWord, isQuorumVariant), target: null };
      }
      throw new FaultPlanError(`"${text}": a quorum fault chooses its own targets; leave out "@${targetWord}".`);
    case 'quorums':
      if (targetWord === undefined) return { text, kind, variants: null, target: null };
      throw new FaultPlanError(`"${text}": the quorums change on all nodes; leave out "@${targetWord}".`);
    case 'own':
    case 'overlap':
      throw unknownWord('kind of fault', kindWord, faultWords);
    case 'kill':
    case 'pause':
    case 'power':
    case 'restart':
    case 'starve':
    case 'disk': {
      const isVariant = (word: string): word is string => faultVariants[kind].includes(word);
      return { text, kind, variants: variantsOf(kind, variantWord, isVariant), target: withoutLink(text, target) };
    }
    default:
      return assertNever(kind);
  }
}

type FaultWords = Readonly<{ kindWord: string; variantWord?: string | undefined; targetWord: string | undefined }>;

/** A fault of a named process has `@` in its name, so its target follows a colon: `kill@sentinel:leader`. Null: it is another fault. */
function partsOfProcessFault(text: string, ownFaults: readonly string[]): FaultWords | null {
  const [, kindWord = '', targetWord] = /^(\w+@[^:]+)(?::(.*))?$/.exec(text) ?? [];
  return ownFaults.includes(kindWord) ? { kindWord, targetWord } : null;
}

function partsOfText(text: string): FaultWords {
  const [head = '', targetWord, ...moreTargets] = text.split('@');
  const [kindWord = '', variantWord, ...moreVariants] = head.split(':');
  if (moreTargets.length > 0 || moreVariants.length > 0) {
    throw new FaultPlanError(`"${text}" is not of the form KIND[:VARIANT][@TARGET].`);
  }
  return { kindWord, variantWord, targetWord };
}

function parseShapes(word: string, text: string, nodeCount: number): readonly PartitionVariant[] {
  if (word !== 'one-way' && !isPartitionVariant(word)) throw unknownWord('partition', word, faultVariants.partition);
  const variants: readonly PartitionVariant[] = word === 'one-way' ? ['deaf', 'mute'] : [word];
  for (const variant of variants) {
    const { nodesMin } = partitionShapes[variant];
    if (nodeCount < nodesMin) {
      throw new FaultPlanError(
        `"${text}": this partition needs at least ${nodesMin} nodes, but there are ${nodeCount}.`,
      );
    }
  }
  return variants;
}

function variantsOf<Variant extends string>(
  kind: keyof typeof faultVariants,
  word: string | undefined,
  isVariant: (word: string) => word is Variant,
): readonly Variant[] | null {
  if (word === undefined) return null;
  if (!isVariant(word)) throw unknownWord(`${kind} fault`, word, faultVariants[kind]);
  return [word];
}

function parseTarget(word: string, nodes: readonly string[], zones: readonly Zone[]): Target | LinkTarget {
  const known: TargetWord | undefined = targetWords.find((candidate) => candidate === word);
  if (known !== undefined) return { kind: 'word', word: known };
  if (nodes.includes(word)) return { kind: 'node', node: word };
  if (word === 'zone' || word.startsWith('zone:')) return zoneTarget(word, zones);
  const [from = '', to, ...more] = word.split('>');
  if (to !== undefined && more.length === 0) {
    const unknown = [from, to].find((node) => !nodes.includes(node));
    if (unknown === undefined && from !== to) return { kind: 'link', from, to };
    throw unknownWord('node', unknown ?? to, nodes);
  }
  throw unknownWord('target', word, [...targetWords, ...zones.map(({ name }) => `zone:${name}`), ...nodes]);
}

function zoneTarget(word: string, zones: readonly Zone[]): Target {
  if (zones.length === 0) throw new FaultPlanError(`"@${word}": the run has no zones; name them with --zones.`);
  if (word === 'zone') return { kind: 'zone', among: zones };
  const among = zones.filter(({ name }) => word === `zone:${name}`);
  if (among.length > 0) return { kind: 'zone', among };
  throw unknownWord(
    'zone',
    word.slice('zone:'.length),
    zones.map(({ name }) => name),
  );
}

function withoutLink(text: string, target: Target | LinkTarget | null): Target | null {
  if (target?.kind !== 'link') return target;
  throw new FaultPlanError(`"${text}": only link faults can hit a single link.`);
}

function unknownWord(what: string, word: string, known: readonly string[]): FaultPlanError {
  const nearest = nearestWord(word, known) ?? known[0] ?? '';
  return new FaultPlanError(`unknown ${what} "${word}"; did you mean "${nearest}"? Known: ${known.join(', ')}.`);
}
