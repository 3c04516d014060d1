import type { CallAction, CallKind, CallRule, Rng, WindowFault } from '#interfaces';
import { Deck } from '../deck.ts';
import { placeText } from '../place.ts';
import type { TargetWord } from '../target.ts';
import { downTraits, type FaultTraits } from './fault-traits.ts';
import type { FaultEnding } from './fault-type.ts';
import { logarithmic } from './link.ts';
import { nodeCard, type TypeOn } from './node-fault.ts';
import { targetDeck, targetsOf, variantsOf } from './target-deck.ts';

/**
 * The type of a fault at system calls. `ending`: how the nodes end once the first of the `rules` has hit; null: they keep running.
 * `keepsNames`: a power failure loses only the contents of files, and keeps unsynced new names.
 */
export type CallFaultType<Kind extends string> = TypeOn<
  Readonly<{ kind: Kind; variant: string; rules: readonly CallRule[]; ending: FaultEnding | null; keepsNames: boolean }>
>;

type Variant = Readonly<{ call: CallKind; outcome: CallAction['outcome'] }>;

/** Slows every write or sync. With an ending, the node halts while one of the calls waits, so that the kill cannot miss it. */
export const delay: CallFaultType<'delay'> = callFault('delay', {
  meaning: 'Each such system call waits for 50 to 300 ms.',
  traits: { isDense: true, sort: 'slowing', trigger: 'network', isRepeatable: true },
  variants: { write: { call: 'write', outcome: 'run' }, sync: { call: 'sync', outcome: 'run' } },
  rules: (rule, hasEnding, rng) => {
    const slow = { ...rule, nth: 1, delayMs: logarithmic(rng, 50, 300) };
    // An answer needs some time to leave, but after a long wait another thread may have saved the same data.
    const last: CallRule = { ...rule, delayMs: logarithmic(rng, 10, slow.delayMs), outcome: 'halt-before' };
    return hasEnding ? [last, slow] : [slow];
  },
});

/** Ends the nodes just before or after a call. */
export const crash: CallFaultType<'crash'> = callFault('crash', {
  meaning: 'The node is killed at one such system call.',
  traits: { ...downTraits, uses: ['crash', 'inCatchUp', 'inWrite'] },
  variants: {
    'before-write': { call: 'write', outcome: 'halt-before' },
    'after-write': { call: 'write', outcome: 'halt-after' },
    'before-sync': { call: 'sync', outcome: 'halt-before' },
    'after-sync': { call: 'sync', outcome: 'halt-after' },
    'before-rename': { call: 'rename', outcome: 'halt-before' },
    'after-rename': { call: 'rename', outcome: 'halt-after' },
  },
  targets: ['one', 'minority', 'leader', 'majority', 'all'],
  ending: 'kill',
});

/** A node may repeat a failed sync until one succeeds. It has to live on for a while, or it never relies on that success. */
const retryMs = 600;

/** Lets all writes, syncs or reads fail, from one of them on. */
export const error: CallFaultType<'error'> = callFault('error', {
  meaning: 'One such system call fails with that error, and so do all later ones until the heal.',
  traits: { isDense: true, sort: 'slowing', trigger: 'disk', endsNodes: true },
  variants: {
    'write-eio': { call: 'write', outcome: 'EIO' },
    'write-enospc': { call: 'write', outcome: 'ENOSPC' },
    'sync-eio': { call: 'sync', outcome: 'EIO' },
    'sync-enospc': { call: 'sync', outcome: 'ENOSPC' },
    'read-eio': { call: 'read', outcome: 'EIO' },
  },
  // Many stores read only when they start, so plain `error` would often hit nothing.
  namedVariants: ['read-eio'],
  rules: (rule, hasEnding) => [rule.call === 'sync' && !hasEnding ? { ...rule, graceMs: retryMs } : rule],
});

/** Whether the fault, or one of its parts, hits system calls or the threads that make them. */
export function hitsCalls(fault: WindowFault): boolean {
  return fault.kind === 'overlap' ? fault.faults.some(hitsCalls) : 'rules' in fault || fault.kind === 'stall';
}

/** Low, because a window may see only a few calls. Renames are the rarest. */
const nthMax: Readonly<Record<CallKind, number>> = { write: 6, sync: 6, rename: 2, read: 2 };

type CallFaultOptions = Readonly<{
  meaning: string;
  traits: FaultTraits;
  variants: Readonly<Record<string, Variant>>;
  namedVariants?: readonly string[];
  targets?: readonly TargetWord[];
  /** The ending if `--nemesis` names none (default: none). */
  ending?: FaultEnding;
  /** The rules that follow from the drawn one (default: only that). */
  rules?: (rule: CallRule, hasEnding: boolean, rng: Rng) => readonly CallRule[];
}>;

function callFault<Kind extends string>(kind: Kind, options: CallFaultOptions): CallFaultType<Kind> {
  const { variants, namedVariants = [], targets = ['one', 'leader', 'minority'], rules = (rule) => [rule] } = options;
  const names = Object.keys(variants).filter((name) => !namedVariants.includes(name));
  return {
    meaning: options.meaning,
    variants: names,
    namedVariants,
    shorthands: { ...partsOfNames(namedVariants), ...partsOfNames(names) },
    needs: ['calls'],
    hits: 'nodes',
    isAtCalls: true,
    traits: options.traits,
    risk: () => 'damage', // so `hunt` draws it only on request: not every machine may trace
    deck: (entry, cluster, rng) => {
      const { files = null, ending = options.ending ?? null } = entry;
      const how = { nodes: cluster.nodes, isOrdered: false, isNamed: entry.target !== null };
      const decks = Object.entries(variants).flatMap(([variant, { call, outcome }]) => {
        if (!variantsOf(entry, Object.keys(variants), names).includes(variant)) return [];
        const cards = targetsOf(entry, targets, cluster).map((aim) => ({
          ...nodeCard({}, aim, how),
          draw: (random: Rng, hasBadLinks: boolean) => {
            const rule = { call, files, nth: random.int(1, nthMax[call]), delayMs: 0, outcome };
            // Just after a rename, losing the new name is the same as a crash before it.
            const keepsNames = ending === 'power' && (variant === 'after-rename' || random.fraction() < 0.5);
            const trouble = { kind, variant, rules: rules(rule, ending !== null, random), ending, keepsNames };
            return nodeCard(trouble, aim, how).draw(random, hasBadLinks);
          },
        }));
        const deck = targetDeck(cards, cluster, rng.fork(variant));
        return deck === null ? [] : [{ call, deck }];
      });
      if (decks.length === 0) return null;
      // Every variant occurs before one is repeated. Many systems rename rarely, so a short run begins with another call.
      const openers = decks.filter(({ call }) => call !== 'rename');
      const byVariant = new Deck(decks, rng, openers.length > 0 ? openers : decks);
      return { deal: () => byVariant.deal().deck.deal() };
    },
    onLeader: ({ variant, rules: drawn, ending, keepsNames }, leader) => ({
      kind,
      variant,
      rules: drawn,
      ending,
      keepsNames,
      nodes: [leader],
    }),
    describe: ({ variant, rules: [rule], ending, nodes }) => {
      if (rule?.place !== undefined) {
        const text = `${variant} at ${placeText(rule.place)}`;
        // Until the strike, nobody knows the node.
        const lanes = nodes.length === 1 ? [{ nodes, words: variant }] : [];
        return {
          text: `${text} on ${nodes.join(', ')}`,
          targets: nodes.join(' '),
          lanes,
          lines: [{ nodes, words: `waiting: ${text}` }],
        };
      }
      const name = [kind, variant, ...(ending === null || ending === options.ending ? [] : ['+', ending])].join(' ');
      return {
        text: `${name} ${nodes.join(', ')}`,
        targets: [nodes.join(' '), ...(rule === undefined ? [] : [ruleText(rule)])].join(', '),
        lanes: [{ nodes, words: name }],
        lines: nodes.map((node) => ({ nodes: [node], words: name })),
      };
    },
    effect: () => ({ isUnsteady: true }), // the moment of the hit is not known
  };
}

/** Each half of a name stands for all variants that have it: `sync` for `before-sync` and `after-sync`. */
function partsOfNames(names: readonly string[]): Readonly<Record<string, readonly string[]>> {
  const parts = names.filter((name) => name.includes('-')).flatMap((name) => name.split('-'));
  return Object.fromEntries(parts.map((part) => [part, names.filter((name) => name.split('-').includes(part))]));
}

/** For example `write 3 of *.wal, 120 ms late`. */
function ruleText({ call, files, nth, delayMs, outcome }: CallRule): string {
  const which = outcome === 'run' ? `each ${call}` : `${call} ${nth}`;
  return `${which}${files === null ? '' : ` of ${files}`}${delayMs > 0 ? `, ${delayMs} ms late` : ''}`;
}
