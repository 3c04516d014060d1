import { isObject } from '#foundation';
import type { Verdict } from '../verdict.ts';

/** Further violations are only counted, because they repeat the first few. */
const spelledOutMax = 20;

/** What a node has done wrong. A pick is wrong if a later round has another value than the chosen one, and it is named after that value. */
export type Breach =
  | 'lower-promise'
  | 'vote-below-promise'
  | 'vote-below-vote'
  | 'second-fast-vote'
  | 'divided-classic-round'
  | 'too-few-promises'
  | 'too-few-classic-votes'
  | 'too-few-fast-votes'
  | 'choice-without-quorum'
  | 'different-choices'
  | 'picked-new-value'
  | 'picked-lower-round'
  | 'picked-fast-loser';

/**
 * One violation: a message, and its details as JSON. The `code` `two-chosen`: two values have the votes of a quorum. `conflict`: nodes have
 * learned or executed different values.
 */
export type ClaimViolation = Readonly<{
  sentence: string;
  code?: 'two-chosen' | 'conflict';
  /** Absent: it shows only a consequence. */
  breach?: Breach;
  /** Whether the node has restarted since the promise or the vote that it contradicts (default: false). */
  isAfterRestart?: boolean;
  instance?: number;
  node?: string;
  record?: number;
}>;

/** Collects the findings of one check and derives the verdict. A violation takes priority over a gap. */
export class Findings {
  readonly #violations: ClaimViolation[] = [];
  readonly #gaps: string[] = [];
  #count = 0;

  /** Records a violation. */
  violation(finding: ClaimViolation): void {
    this.#count += 1;
    if (this.#count <= spelledOutMax) this.#violations.push(finding);
  }

  /** Records that something could not be checked. Pass a full sentence. */
  gap(sentence: string): void {
    this.#gaps.push(sentence);
  }

  /** `evidence` describes what was checked, for the verdict `valid`. */
  verdict(evidence: readonly string[]): Verdict {
    const violations = [...this.#violations];
    if (violations.length > 0) {
      const more = this.#count - violations.length;
      const sentences = violations.map(({ sentence }) => sentence);
      return {
        kind: 'invalid',
        evidence: more === 0 ? sentences : [...sentences, `There are ${more} more violations of this kind.`],
        details: { violations, count: this.#count, gaps: this.#gaps },
      };
    }
    return this.#gaps.length > 0 ? { kind: 'unknown', reasons: this.#gaps } : { kind: 'valid', evidence };
  }
}

/** The violations that a verdict of `Findings` spells out; none for any other verdict. */
export function claimViolations({ kind, details }: Verdict): readonly ClaimViolation[] {
  const violations = kind === 'invalid' && isObject(details) ? details['violations'] : null;
  return Array.isArray(violations) ? violations : [];
}

/** Lists the first few items and counts the rest: `4, 9 and 11 and 30 more`. */
export function listed(items: readonly (string | number)[], shownMax = 8): string {
  const shown = items.slice(0, shownMax);
  const more = items.length - shown.length;
  const last = more > 0 ? `${more} more` : shown.pop();
  return shown.length === 0 ? String(last) : `${shown.join(', ')} and ${last}`;
}
