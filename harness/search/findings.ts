/**
 * One cause should be one finding. A run counts for the finding of its earliest violation. Steps separate nothing, because one bug can be
 * reached in several ways, so a finding has a list of triggers.
 */
import type { Symptom } from '../report/cause/symptoms.ts';
import type { Explained } from '../report/explained.ts';
import { fingerprintOfSentence } from '../subcommand/fingerprint.ts';
import type { HuntedPlan } from './hunt-report.ts';
import type { PlanAttempt } from './hunt-runs.ts';
import { failureKey } from './side-failures.ts';

type Ended = Omit<PlanAttempt, 'reached'>;

export type Finding = {
  readonly first: HuntedPlan;
  readonly symptom: Symptom;
  /** The finding that came earlier in its first run; null: it was the earliest itself. */
  readonly behind: Finding | null;
  /** The kinds of symptom that count as this finding, and those that do so only if they follow one of these. */
  readonly kinds: Set<string>;
  readonly consequences: Set<string>;
  /** The sentences of the other kinds that were merged into it. */
  readonly alsoSeen: string[];
  /** The numbers of its runs. */
  readonly runs: number[];
  /** Runs that look alike may have different causes. So the commands of a few later ones are kept, without their files. */
  readonly later: HuntedPlan[];
  readonly explanations: Explained[];
};

const findingsMax = 20;
const laterMax = 5;
/** A finding that has come in so many runs in a row is taken to be in all of them. */
const streakOfUnavoidable = 3;

/** The findings of a hunt. Pure. */
export class Findings {
  #all: readonly Finding[] = [];
  #lastRun = 0;
  readonly #looksBehind: boolean;

  /** `looksBehind`: whether a later violation of a run can be a finding too. */
  constructor(looksBehind: boolean) {
    this.#looksBehind = looksBehind;
  }

  get all(): readonly Finding[] {
    return this.#all;
  }

  /** The kinds that come in nearly every run. */
  get unavoidable(): readonly string[] {
    return this.#all.flatMap((finding) => (this.#isUnavoidable(finding) ? [...finding.kinds] : []));
  }

  /** Whether a finding is a start that fails only after the loss of unsynced data. */
  get hasDamagedStart(): boolean {
    return this.#all.some(({ symptom, explanations }) => isDamagedStart(symptom, explanations));
  }

  ofKind(kind: string): Finding | undefined {
    return this.#all.find(({ kinds }) => kinds.has(kind));
  }

  /** Whether the run has a violation that would be a new finding. */
  isNew(ended: Ended): boolean {
    const [first, ...later] = symptomsOf(ended);
    if (first === undefined || this.#all.length >= findingsMax) return false;
    const known = this.#findingOf(first, later);
    return known === undefined || later.some((symptom) => this.#isHidden(symptom, known));
  }

  /** Returns the findings that the run has, the earliest first. */
  add(ended: HuntedPlan): readonly Finding[] {
    const [first, ...later] = symptomsOf(ended);
    const main = first && (this.#findingOf(first, later) ?? this.#open(ended, first, null));
    if (first === undefined || main === undefined) {
      this.#lastRun = ended.number;
      return [];
    }
    if (!main.kinds.has(first.kind)) main.alsoSeen.push(first.sentence);
    main.kinds.add(first.kind);
    const others = later.flatMap((symptom) => {
      if (this.#isHidden(symptom, main)) return this.#open(ended, symptom, main) ?? [];
      const known = this.ofKind(symptom.kind);
      if (known === undefined) main.consequences.add(symptom.kind);
      return known === undefined || this.#follows(symptom, main) ? [] : known;
    });
    const findings = [...new Set([main, ...others])];
    for (const { runs, later: kept, first: firstRun } of findings) {
      runs.push(ended.number);
      if (firstRun !== ended && kept.length < laterMax) kept.push(ended);
    }
    this.#lastRun = ended.number;
    return findings;
  }

  /**
   * Takes the explanation of a finding, and returns the finding that has it now: the experiments may show that it is an earlier one.
   * `seen`: the symptoms of the experiments in which it came.
   */
  explain(finding: Finding, explained: Explained, seen: readonly (readonly Symptom[])[]): Finding {
    const { symptom, behind } = finding;
    const wasEverFirst = seen.some(([first]) => first !== undefined && finding.kinds.has(first.kind));
    if (
      behind !== null &&
      this.#all.includes(behind) &&
      !this.#isUnavoidable(behind) &&
      seen.length > 0 &&
      !wasEverFirst
    ) {
      behind.consequences.add(symptom.kind);
      this.#all = this.#all.filter((other) => other !== finding);
      return behind;
    }
    // Wrong data has many faces. Two of them are one finding if neither needs a fault, or if one run has both.
    const together = seen.flat().filter(({ family }) => family === 'data');
    const isSameData = (other: Finding): boolean =>
      [symptom, other.symptom].every(({ family }) => family === 'data') &&
      (needsNoFault(other)
        ? explained.needsNoFault
        : !this.#isUnavoidable(other) && together.some(({ kind }) => other.kinds.has(kind)));
    // So have the files that a power failure leaves.
    const isDamaged = isDamagedStart(symptom, [explained]);
    const same = this.#all.find(
      (other) =>
        other !== finding && (isSameData(other) || (isDamaged && isDamagedStart(other.symptom, other.explanations))),
    );
    const owner = same ?? finding;
    const isRepeated = isDamaged && same !== undefined;
    if (!isRepeated && owner.explanations.every((other) => !isSameTrigger(other, explained)))
      owner.explanations.push(explained);
    if (symptom.family === 'data' && !explained.needsNoFault)
      for (const { kind } of together) if (this.ofKind(kind) === undefined) owner.consequences.add(kind);
    for (const { kind, sentence, isAtStart } of isDamaged ? seen.flat() : []) {
      if (isAtStart !== true || this.ofKind(kind) !== undefined) continue;
      owner.kinds.add(kind);
      owner.alsoSeen.push(sentence);
    }
    if (same === undefined) return finding;
    for (const kind of finding.kinds) same.kinds.add(kind);
    same.alsoSeen.push(symptom.sentence);
    same.runs.push(...finding.runs.filter((run) => !same.runs.includes(run)));
    this.#all = this.#all.filter((other) => other !== finding);
    return same;
  }

  /** Which check sees wrong data first is chance. So a run also counts for a finding with which its first violation has come together. */
  #findingOf(first: Symptom, later: readonly Symptom[]): Finding | undefined {
    const isCompanion = (finding: Finding): boolean =>
      finding.symptom.family === 'data' &&
      !this.#isUnavoidable(finding) &&
      (finding.consequences.has(first.kind) || later.some(({ kind }) => finding.kinds.has(kind)));
    return this.ofKind(first.kind) ?? (first.family === 'data' ? this.#all.find(isCompanion) : undefined);
  }

  /** Whether a later violation of a run needs a finding of its own, which the earliest one would hide. */
  #isHidden(symptom: Symptom, earlier: Finding): boolean {
    if (!this.#looksBehind || this.ofKind(symptom.kind) !== undefined) return false;
    return (
      this.#isUnavoidable(earlier) || (!earlier.consequences.has(symptom.kind) && !this.#follows(symptom, earlier))
    );
  }

  /** Wrong data is the usual consequence of wrong data, and of two leaders. */
  #follows({ family }: Symptom, earlier: Finding): boolean {
    return family === 'data' && ['data', 'leaders'].includes(earlier.symptom.family) && !this.#isUnavoidable(earlier);
  }

  #isUnavoidable(finding: Finding): boolean {
    const hasStreak = finding.runs.at(-streakOfUnavoidable) === this.#lastRun - streakOfUnavoidable + 1;
    return needsNoFault(finding) || (hasStreak && finding.explanations.every(({ trigger }) => trigger === null));
  }

  #open(first: HuntedPlan, symptom: Symptom, behind: Finding | null): Finding | undefined {
    if (this.#all.length >= findingsMax) return undefined;
    const lists = { alsoSeen: [], runs: [], later: [], explanations: [] };
    const finding = {
      first,
      symptom,
      behind,
      kinds: new Set([symptom.kind]),
      consequences: new Set<string>(),
      ...lists,
    };
    this.#all = [...this.#all, finding];
    return finding;
  }
}

/** The fingerprints by which users may know a finding: that of its first run, and that of its own check. */
export function fingerprintsOf({ first, symptom, behind }: Finding): readonly string[] {
  return [
    ...(behind === null && first.fingerprint !== null ? [first.fingerprint] : []),
    fingerprintOfSentence(symptom.check),
  ];
}

function needsNoFault({ explanations }: Finding): boolean {
  return explanations.some((explained) => explained.needsNoFault);
}

function isDamagedStart({ isAtStart }: Symptom, explanations: readonly Explained[]): boolean {
  return isAtStart === true && explanations.some(({ needsDataLoss }) => needsDataLoss === true);
}

function isSameTrigger(one: Explained, other: Explained): boolean {
  if (one.needsNoFault || other.needsNoFault) return one.needsNoFault === other.needsNoFault;
  const isEmpty = other.trigger === null && other.enough === null;
  return isEmpty || (one.enough !== null && one.enough.steps.join() === other.enough?.steps.join());
}

function symptomsOf(ended: Ended): readonly Symptom[] {
  const { verdict, symptoms = [], sentence } = ended;
  if (verdict !== 'invalid') return [];
  return symptoms.length > 0
    ? symptoms
    : [{ kind: failureKey(ended), family: 'report', sentence, check: '', atMs: null }];
}
