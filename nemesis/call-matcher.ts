import type { CallRule, RuleHits, SystemCall, TornFiles } from '#interfaces';

type Counted = { readonly rule: CallRule; readonly files: RegExp | null; seen: number; hits: RuleHits };

/** Decides which rule applies to each system call of a node, and counts the hits. Pure. */
export class CallMatcher {
  readonly #rules: readonly Counted[];

  constructor(rules: readonly CallRule[]) {
    this.#rules = rules.map((rule) => ({
      rule,
      files: rule.files === null ? null : filesPattern(rule.files),
      seen: 0,
      hits: { count: 0, first: null },
    }));
  }

  get hits(): readonly RuleHits[] {
    return this.#rules.map(({ hits }) => hits);
  }

  /** The files in which the rules look for a write to tear, if they do. */
  get tornFiles(): TornFiles | undefined {
    return this.#rules.find(({ rule }) => rule.tears !== undefined)?.rule.tears;
  }

  /** Counts the call, and returns the rule that applies to it; null: it runs as usual. */
  ruleFor(call: SystemCall): CallRule | null {
    const matching = this.#rules.filter(
      ({ rule, files }) =>
        call.kinds.includes(rule.call) && isOn(files, call) && (rule.tears === undefined || call.torn !== undefined),
    );
    for (const counted of matching) counted.seen += 1;
    return matching.find(({ rule, seen }) => seen >= rule.nth)?.rule ?? null;
  }

  /** Records that the rule took effect on the call. */
  hit(rule: CallRule, call: SystemCall): void {
    const counted = this.#rules.find((candidate) => candidate.rule === rule);
    if (counted !== undefined) counted.hits = { count: counted.hits.count + 1, first: counted.hits.first ?? call };
  }
}

/** Sockets, pipes, devices and the kernel's own files. */
const notOnDisk = /^(?:\w+:|\/(?:dev|proc|sys)\/|\/memfd:)/;
/** The files in which a node reports its assertions. A fault there would hide a violation. */
const assertions = /^(?:\/ballotproof-)?assertions\//;

function isOn(files: RegExp | null, { path, to, isLog }: SystemCall): boolean {
  if (assertions.test(path)) return false;
  if (files === null) return !isLog && !notOnDisk.test(path);
  return files.test(path) || (to !== undefined && files.test(to));
}

/** A pattern matches whole names anywhere in a path, so a folder stands for all its files. `*` is any part of one name. */
export function filesPattern(files: string): RegExp {
  const literal = (text: string): string => text.replaceAll(/[.+?^${}()|[\]\\]/g, '\\$&');
  const names = files.replace(/\/+$/, '').split(/\*+/).map(literal).join('[^/]*');
  return new RegExp(`${files.startsWith('/') ? '^' : '(?:^|/)'}${names}(?:/|$)`);
}
