/**
 * Tries the findings of a hunt on an earlier build. A changed program makes another run of each seed, so one passing run of the baseline
 * proves nothing. The steps of a finding run on both programs with the same seeds, until the counts decide.
 */

import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { counted, errorLine, orElse, UsageError } from '#foundation';
import { tellingSorts } from '#nemesis';
import { type Change, reachedIn } from '../../coverage/index.ts';
import { type Standing } from '../../failure/sent-finding.ts';
import { isSameViolation, saysLittle, type Violation } from '../../failure/violation.ts';
import { faultSubject } from '../../judge/proofs.ts';
import { withPortableHolds } from '../../plan/held-functions.ts';
import { type RunPlan } from '../../plan/run-plan.ts';
import { simulatedWith } from '../../plan/tested-system.ts';
import { type RunResults } from '../../report/write-report.ts';
import { programsOf } from '../../run/kept-programs.ts';
import { readJson, runFiles } from '../../run/run-store.ts';
import { readSimulationRecord } from '../../run/simulation-record.ts';
import { readPlan } from '../../run/stored-run.ts';
import { Laboratory, type OpenTest } from '../laboratory/laboratory.ts';
import { storedViolations } from '../laboratory/repeatable-run.ts';
import { outcomeOf } from '../laboratory/tally.ts';
import { laterSeed } from '../retest-plans.ts';
import { type RetestAttempt, servedAttempt } from '../served-attempt.ts';
import { comparedRates, ratesText } from './failure-rates.ts';
import { type Suspect } from './suspect.ts';

/** `source`: its definition, as the user has named it. `title` adds its settings. `open` takes a plan of the tested program. */
export type BaselineSystem = Readonly<{ source: string; title: string; open: OpenTest }>;

/** `leftMs`: the time until the limit of the hunt. */
export type BaselineParts = Readonly<{
  system: BaselineSystem;
  lab: Laboratory;
  leftMs: () => number;
  log: (line: string) => void;
}>;

/** A comparison gives up after so many seeds, or if so many runs of the baseline in a row say nothing. */
const limits = { seeds: 32, inVain: 6 } as const;

export class Baseline {
  /** The kinds of violation that it is known to have. */
  readonly kinds: Set<string> = new Set();
  readonly #parts: BaselineParts;
  /** The sorts of trigger of its findings. */
  readonly #sorts = new Set<string>();
  /** By the directory of a failing run: the violations of the same plan and seed on the baseline. */
  readonly #twins = new Map<string, readonly Violation[]>();
  /** The kinds of violation that the tested program has had. */
  readonly #kindsNow = new Set<string>();

  constructor(parts: BaselineParts) {
    this.#parts = parts;
  }

  /** Makes one short run, which shows its programs to `change`. Returns a name that changes with any file of its programs; null: they are not known. @throws UsageError */
  async identify(calm: RunPlan, change: Change | null): Promise<string | null> {
    const { system, lab } = this.#parts;
    const options = change === null ? {} : { coverage: change.baselineOption };
    const trial = await lab.run(calm, async (plan) => simulatedWith(await system.open(plan), options));
    if (trial === null) return null;
    if (trial.judged === null)
      throw new UsageError(`the baseline ${system.source} cannot run: ${errorLine(trial.error)}`);
    const { files } = trial.judged;
    change?.addBaseline(reachedIn(files));
    const record = readSimulationRecord(files);
    if (record === null) return null;
    const digests = [...programsOf(record)].map(([, digest]) => digest).toSorted();
    const definition = orElse(() => readFileSync(system.source, 'utf8'), system.source);
    const { system: planned }: RunPlan & Readonly<{ system?: Readonly<{ set: object }> }> = trial.judged.judgement.plan;
    const parts = [digests, definition, planned?.set, readJson(files.images)];
    return `baseline:${createHash('sha256').update(JSON.stringify(parts)).digest('hex')}`;
  }

  async standingOf(suspect: Suspect): Promise<Standing> {
    const { violation, run } = suspect;
    for (const { kind } of await storedViolations(run.files)) this.#kindsNow.add(kind);
    if (!saysLittle(violation) && this.kinds.has(violation.kind))
      return { is: 'baseline', evidence: 'an earlier run of the baseline had it' };
    const { directory } = run.files;
    const twin = this.#twins.get(directory) ?? (await this.#run(run.plan))?.violations ?? [];
    this.#twins.set(directory, twin);
    // Any bug of the baseline may lose a write somewhere in a long run. So that counts only if it is the very same write.
    const isExact = ({ atMs, sentence }: Violation): boolean =>
      atMs === violation.atMs && sentence === violation.sentence;
    if (twin.some((one) => isSameViolation(violation, one) && (!saysLittle(violation) || isExact(one))))
      return { is: 'baseline', evidence: 'the same plan and seed fail in the same way on the baseline' };
    return this.#compare(suspect);
  }

  /** Takes what experiments have shown about one of its findings. */
  learn(needs: readonly string[]): void {
    for (const sort of tellingSorts(needs)) this.#sorts.add(sort);
  }

  async #compare(suspect: Suspect): Promise<Standing> {
    const { leftMs, log } = this.#parts;
    const { violation, run } = suspect;
    // The counts decide the status of the hunt, so the explanation must leave time for them.
    const deadline = AbortSignal.timeout(Math.ceil(Math.min(Math.max(0, leftMs() / 2), 2 ** 31 - 1)));
    const suspected = saysLittle(violation) ? [...this.#sorts] : [];
    const { explained } = (await suspect.explain({ suspected, deadline })) ?? {};
    const files = runFiles(explained?.directories.result ?? run.files.directory);
    let plan: RunPlan = { ...withPortableHolds(readPlan(files)), isEdited: true };
    // A race was measured at one instruction, which the baseline lacks. That rate would make an old race look new.
    const { seeds = [], failedSeeds = [] } = (plan.races === undefined ? explained?.enough : null) ?? {};
    const isReduced = Boolean(explained?.enough) || explained?.needsNoFault === true || plan.when === undefined;
    const { proved } = readJson(files.results) as RunResults;
    const faults = isReduced ? proved.filter((subject) => subject.startsWith(faultSubject(''))) : [];
    const rates = { now: { failed: 0, runs: 0 }, baseline: { failed: 0, runs: 0 } };
    const count = (side: keyof typeof rates, hasFailed: boolean): void => {
      rates[side] = { failed: rates[side].failed + Number(hasFailed), runs: rates[side].runs + 1 };
    };
    const undecided = (why: string): Standing => ({ is: 'undecided', evidence: `${ratesText(rates)}; ${why}` });
    let inVain = 0;
    for (let turn = 0; turn < limits.seeds; turn++) {
      const seeded = { ...plan, seed: seeds[turn] ?? laterSeed(plan, turn) };
      const old = await this.#run(seeded);
      if (old?.lacksHolds === true && plan.races !== 'all' && rates.baseline.runs === 0) {
        // The baseline may have the same race in a function with another name.
        plan = { ...plan, races: 'all' };
        continue;
      }
      const now = turn < seeds.length ? undefined : await suspect.attempt(seeded);
      if (old === null || now === null) return undecided('the time ended');
      count('now', now === undefined ? failedSeeds.includes(seeded.seed) : outcomeOf(now, violation) === 'same');
      const hasFailed = outcomeOf(old, violation) === 'same';
      const doubt = hasFailed ? null : this.#doubt(old, faults);
      if (doubt === null) count('baseline', hasFailed);
      inVain = doubt === null ? 0 : inVain + 1;
      if (inVain >= limits.inVain)
        return undecided(`${counted(inVain, 'run')} of the baseline did not count: ${doubt}`);
      const evidence = ratesText(rates);
      log(`  it ${evidence}`);
      const answer = comparedRates(rates);
      if (saysLittle(violation) ? answer === 'alike' && isReduced : hasFailed) return { is: 'baseline', evidence };
      if (answer === 'alike') return undecided('its steps are not known, so the baseline may fail for another reason');
      if (answer === 'more-often') return { is: 'new', evidence };
    }
    return undecided('these counts may be chance');
  }

  /** Why a run of the baseline does not show that it lacks a violation; null: it does. `faults`: the subjects that it has to prove. */
  #doubt({ verdict, violations = [], proved, sentence }: RetestAttempt, faults: readonly string[]): string | null {
    // A bug that only the baseline has may end its runs before they get that far.
    if (verdict === 'unknown' || violations.some(({ kind }) => !this.#kindsNow.has(kind))) return sentence;
    return faults.every((subject) => proved.includes(subject)) ? null : 'a step took no effect there';
  }

  async #run(plan: RunPlan): Promise<RetestAttempt | null> {
    const { system, lab } = this.#parts;
    const attempt = await lab.run(plan, system.open).then(servedAttempt);
    for (const { kind } of attempt?.violations ?? []) this.kinds.add(kind);
    lab.settle(attempt?.directory ?? null, false);
    return attempt;
  }
}
