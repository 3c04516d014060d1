/** Gives each violation of a run its standing. A run needs no attention only if none of its violations does. */

import { oneLine } from '#foundation';
import { parseEase, type Standing, systemOfPlan, type Violation } from '#harness/judge';
import { type RunPlan, traitsOf } from '#harness/plan';
import { briefFailure } from '#harness/report';
import { readPlan, runFiles } from '#harness/stored';
import type { KnownBug } from '#interfaces';
import { discardOthers, type ExplainedFailure, explainFailure, type FailingRun } from '../explain/explain-failure.ts';
import { Laboratory, type LaboratoryContext } from '../lab/laboratory.ts';
import { isSameViolation, mayFollow, saysLittle } from '../lab/related-violations.ts';
import { storedViolations } from '../lab/repeatable-run.ts';
import { type SideFailure, SideFailures } from '../lab/side-failures.ts';
import type { Compared, Comparisons, TroubleQuestion } from './comparisons.ts';
import { entriesFor, type KnownEntry, renewalOf } from './known-findings.ts';
import { knownStanding } from './known-standing.ts';
import { observed, type Symptom } from './observed.ts';
import { isKin } from './outcome-in.ts';
import { type Carried, type Carry, isNew, type Suspect, type Triaged } from './suspect.ts';

export type TriageParts = Required<LaboratoryContext> &
  Readonly<{
    lab: Laboratory;
    open: FailingRun['open'];
    workers: number;
    /** Whether the runs repeat, and may be explained by experiments. */
    explains: boolean;
    /** Whether each violation that says little is explained up to its trigger, which its fingerprint names (default: false). */
    namesTriggers?: boolean;
    /** Absent: a violation on real nodes is not looked for in the simulator. */
    carry?: Carry | undefined;
    /** The fingerprints that a suite lists. */
    known: readonly string[];
    /** Their entries, which may say how easily each bug has shown (default: none does). */
    entries?: readonly KnownBug[];
    /** Null: there is no baseline. */
    baseline: Comparisons | null;
    /** Whether the hunt goes on after a new finding (default: false). */
    continues?: boolean;
    /** Gets a violation that the baseline lacks, before that is announced. */
    onNew?: (run: TriagedRun) => void;
  }>;

export type TriagedRun = Readonly<{ directory: string; violations: readonly Triaged[] }>;

type Undecided = Pick<Compared, 'again'> & Readonly<{ violation: Violation; directory: string }>;

/** So many failures are compared with the `fails` of an entry. That takes a whole explanation, and an easier bug is soon among them. */
const comparedMax = 3;

export class Triage {
  readonly #parts: TriageParts;
  /** The kinds of violation that the baseline has shown to be new. An excuse holds only for its own run. */
  readonly #newKinds = new Map<string, Standing>();
  readonly #seenKinds = new Set<string>();
  /** The number of failures that were compared with each entry. */
  readonly #compared = new Map<string, number>();
  readonly #strays = new SideFailures();
  readonly #returned: TriagedRun[] = [];
  /** The runs that have got their standings outside of `sort`. */
  readonly #decided: TriagedRun[] = [];
  readonly #undecided: Undecided[] = [];

  constructor(parts: TriageParts) {
    this.#parts = parts;
  }

  /** The violations of a run with their standings, in their order. Those that are shown to follow from an excused one are left out. */
  async sort({ directory, violations }: TriagedRun): Promise<readonly Triaged[]> {
    const { open, known, namesTriggers = false } = this.#parts;
    const files = runFiles(directory);
    const run = { files, plan: readPlan(files), open };
    const isListed = (one: Violation): number => Math.sign(entriesFor(one, systemOfPlan(run.plan), known).length);
    for (const { kind } of violations) this.#seenKinds.add(kind);
    const done = new Map<Violation, Triaged>();
    // The others may follow from a listed one, so that comes first.
    for (const violation of violations.toSorted((one, other) => isListed(other) - isListed(one))) {
      const causes = [...done.values()].filter((cause) => mayFollow(violation, cause));
      // The baseline excuses only what it has itself, so each violation behind an old one is compared too.
      const excuses = causes.filter((cause) => !isNew(cause) && cause.standing?.is !== 'baseline');
      // Without its own experiments it would get a fingerprint that the next night does not accept.
      if (causes.some(isNew) && !namesTriggers) done.set(violation, violation);
      else if (!(await followsFromAny(violation, excuses)))
        done.set(violation, await this.#triaged(violation, run, violations));
    }
    return violations.flatMap((violation) => done.get(violation) ?? []);
  }

  /**
   * Later runs avoid the trigger of an old violation, and that may be milder than the steps which the baseline has had. So the run of the
   * trigger gets a standing too. False: it is not old, and will be the next stray.
   */
  async sharesTrigger(old: Violation, failure: ExplainedFailure): Promise<boolean> {
    const { baseline, open } = this.#parts;
    const { result } = failure.explained.directories;
    if (result === null) return true;
    const files = runFiles(result);
    const all = await storedViolations(files);
    // A start that fails on damaged files may have other words there.
    const violation = all.find((one) => isSameViolation({ ...old, isAnyFailedStart: old.isAtStart === true }, one));
    if (baseline === null || violation === undefined) return false;
    const run = { files, plan: readPlan(files), open };
    const suspect = {
      violation,
      run,
      canExplain: false,
      explain: async () => failure,
      ...this.#attempts(violation, all),
    };
    const { standing } = this.#noted(await baseline.standingOf(suspect, { ofOld: failure }), suspect);
    if (standing.is === 'baseline') return true;
    this.#decided.push({ directory: files.directory, violations: [{ ...violation, standing, failure }] });
    return false;
  }

  /** Prepares the question whether the baseline has the `trouble` of a run too. Undefined: there is no baseline. */
  async aboutTrouble(directory: string, trouble: Symptom): Promise<TroubleQuestion | undefined> {
    const { baseline, open } = this.#parts;
    const files = runFiles(directory);
    const suspect = { run: { files, plan: readPlan(files), open }, ...this.#attempts(trouble, []) };
    return baseline?.aboutTrouble(suspect, trouble);
  }

  /** Goes on with the undecided comparisons. The first run of each kind that is decided now comes again, as a stray. */
  async reconsider(): Promise<void> {
    for (const same of Map.groupBy(this.#undecided.splice(0), ({ violation }) => violation.kind).values()) {
      const standings: Standing[] = [];
      for (const { again } of same) if (standings.at(-1)?.is !== 'new') standings.push(await again());
      const [first, standing] = [same[0], standings.at(-1)];
      if (first === undefined || standing === undefined) continue;
      if (standing.is !== 'new' && standings.some(({ is }) => is === 'undecided')) continue;
      this.#learn(first.violation, standing, first.directory);
      this.#decided.push({ directory: first.directory, violations: [{ ...first.violation, standing }] });
      if (standing.is === 'new' && this.#parts.continues !== true) return;
    }
  }

  /** Takes a failure that an experiment has met by chance. True: it will get a standing, so its files have to stay. */
  addStray(failure: SideFailure): boolean {
    return !this.#seenKinds.has(failure.kind ?? '') && this.#strays.add(failure);
  }

  /** The next run of an experiment with a violation that has no standing yet; null: there is none. */
  async nextStray(): Promise<TriagedRun | null> {
    const decided = this.#decided.shift();
    if (decided !== undefined) return decided;
    const returned = this.#returned.shift();
    if (returned !== undefined) return { ...returned, violations: await this.sort(returned) };
    const { kind = '', directory = null } = this.#strays.all.find((one) => !this.#seenKinds.has(one.kind ?? '')) ?? {};
    if (directory === null) return null;
    const violations = (await storedViolations(runFiles(directory))).filter((one) => !this.#seenKinds.has(one.kind));
    this.#seenKinds.add(kind);
    return { directory, violations: await this.sort({ directory, violations }) };
  }

  async #triaged(violation: Violation, run: FailingRun, all: readonly Violation[]): Promise<Triaged> {
    const { runner, store, deadline, workers, lab, carry, known, baseline } = this.#parts;
    const { continues = false, namesTriggers = false } = this.#parts;
    // The search for a violation of real nodes may meet other ones in the simulator.
    const explains = this.#parts.explains || (carry !== undefined && traitsOf(run.plan.environment).isVirtual);
    const takeOther = (other: SideFailure): boolean => this.addStray(other);
    let carried = null as Carried | null;
    let failure = null as ExplainedFailure | null;
    const suspect: Suspect = {
      violation,
      run,
      canExplain: explains,
      explain: async (question) => {
        if (!explains || lab.isOver || failure !== null) return failure;
        const isOwnPage = isSameViolation(violation, (await storedViolations(run.files))[0] ?? violation);
        const subject = isOwnPage ? 'its trigger' : `the trigger of: ${briefFailure(violation)}`;
        (runner.log ?? runner.say)(oneLine(`  experiments look for ${subject}`));
        failure = await explainFailure(run, { ...this.#parts, violation, ignored: [], isOwnPage, ...question });
        discardOthers(failure, takeOther, runner.say);
        return failure;
      },
      carry: async (question) => {
        const { directory } = run.files;
        const sighting = { runner, store, deadline, workers, directory, violation, takeOther, ...question };
        return (carried ??= (await carry?.(sighting)) ?? null);
      },
      ...this.#attempts(violation, all),
    };
    const measures = explains || carry !== undefined;
    let standing = await knownStanding(
      suspect,
      entriesFor(violation, systemOfPlan(run.plan), known).map((entry) => (measures ? this.#withEase(entry) : entry)),
    );
    const renewal = standing.is === 'new' ? renewalOf(violation, systemOfPlan(run.plan), known) : undefined;
    if (renewal !== undefined) standing = { ...standing, evidence: renewal };
    let failedAgain: Triaged['failedAgain'];
    if (standing.is !== 'known' && baseline !== null) {
      const isBrief = !continues && this.#newKinds.size > 0;
      const earlier = this.#newKinds.get(violation.kind);
      if (earlier !== undefined) standing = earlier;
      else ({ standing, failedAgain } = this.#noted(await baseline.standingOf(suspect, { isBrief }), suspect));
    }
    const shown =
      standing.is === 'new'
        ? await baseline?.show(run, { store, abandon: AbortSignal.any([deadline, runner.stop]) })
        : null;
    const mayBeCause =
      standing.is === 'known' && all.some((other) => other !== violation && mayFollow(other, violation));
    const { after = [] } = violation;
    if (saysLittle(violation) && after.length > 0 && (namesTriggers || mayBeCause))
      await suspect.explain({ suspected: after, endsAtSuspect: true });
    return {
      ...violation,
      standing,
      ...(failure !== null && { failure }),
      ...(carried?.trigger && 'needs' in carried.trigger && carried.trigger),
      ...(shown && { shown }),
      ...(failedAgain && { failedAgain }),
    };
  }

  #withEase(entry: KnownEntry): KnownEntry {
    const same = this.#parts.entries?.filter(({ fingerprint }) => fingerprint === entry.fingerprint) ?? [];
    const eases = same.flatMap(({ fails = '' }) => parseEase(fails) ?? []);
    const count = this.#compared.get(entry.fingerprint) ?? 0;
    this.#compared.set(entry.fingerprint, count + 1);
    return eases.length < same.length || count >= comparedMax ? entry : { ...entry, eases };
  }

  #noted(compared: Compared, { violation, run }: Suspect): Compared {
    const { directory } = run.files;
    if (compared.standing.is === 'undecided') this.#undecided.push({ again: compared.again, violation, directory });
    this.#learn(violation, compared.standing, directory);
    return compared;
  }

  /** A new finding is told at once, because its explanation may take the rest of the time. */
  #learn(violation: Violation, { difference: _ofOneRun, ...standing }: Standing, directory: string): void {
    const { kind } = violation;
    if (standing.is !== 'new' || this.#newKinds.has(kind)) return;
    this.#newKinds.set(kind, standing);
    this.#parts.onNew?.({ directory, violations: [{ ...violation, standing }] });
    this.#parts.runner.say(`  it is new: it ${standing.evidence}`);
  }

  #attempts(wanted: Violation, all: readonly Violation[]): Pick<Suspect, 'attempt' | 'alsoTest'> {
    return {
      attempt: (plan) => this.#attempt(plan, wanted, { all, isWatched: false }),
      alsoTest: async (plan) => void (await this.#attempt(plan, wanted, { all, isWatched: true })),
    };
  }

  /** `all`: the violations that are no strays. `isWatched`: whether the `wanted` one gets a new standing if it returns. */
  async #attempt(
    plan: RunPlan,
    wanted: Violation,
    { all, isWatched }: Readonly<{ all: readonly Violation[]; isWatched: boolean }>,
  ): ReturnType<Suspect['attempt']> {
    const { lab, open } = this.#parts;
    const attempt = await observed(await lab.run(plan, open), plan);
    if (!attempt?.directory) return attempt;
    const violations = (attempt.violations ?? []).filter((one) => isWatched && isSameViolation(wanted, one));
    if (violations.length > 0) this.#returned.push({ directory: attempt.directory, violations });
    // A stuck cluster with other errors counts in the comparison that has met it.
    const isCompared = this.#parts.baseline !== null && wanted.family === 'stuck';
    const expected = [...all, ...(attempt.violations ?? []).filter((one) => isCompared && isKin(wanted, one))];
    lab.settle(attempt.directory, this.#strays.addOthers(attempt, expected, '') || violations.length > 0);
    return attempt;
  }
}

/** It follows from a cause if the one step that brings the cause about brings it too: the run has both with that step, and passes without it. */
async function followsFromAny(violation: Violation, causes: readonly Triaged[]): Promise<boolean> {
  for (const { failure } of causes) {
    const { failingTwin = null, passingTwin = null } = failure?.explained.directories ?? {};
    if (failingTwin === null || passingTwin === null) continue;
    if ((await storedViolations(runFiles(failingTwin))).some((one) => isSameViolation(violation, one))) return true;
  }
  return false;
}
