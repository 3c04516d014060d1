import type { Reason } from '#foundation';
import {
  doubtFields,
  type Evidence,
  evidenceOfVerdict,
  faultSubject,
  fingerprintOfSentence,
  noEvidence,
  together,
  untestedOf,
  untestedPhrase,
  verdictOf,
  type WantedProof,
  workloadSubject,
} from '#harness/judge';
import type { KnownBug } from '#interfaces';
import { failureKey } from '../../lab/related-violations.ts';
import { type SideFailure, SideFailures } from '../../lab/side-failures.ts';
import { doubtedProofs, heldPromises } from '../../lab/verdict-text.ts';
import { isNew } from '../../triage/suspect.ts';
import type { HuntedPlan, PlanAttempt } from '../runs/hunt-runs.ts';
import type { HuntedCases } from '../runs/merged-runs.ts';
import { asOldTrouble, behindOldTrouble } from '../runs/old-trouble.ts';
import { nothingTried, triedTogether } from '../runs/tried.ts';
import { declaredGoals, evidenceOfGoals } from './evidence-of-goals.ts';
import { type FindingGroup, Findings } from './findings.ts';
import { HuntPromises } from './hunt-promises.ts';
import { type HuntOffer, HuntProofs } from './hunt-proofs.ts';
import {
  type DifferentRuns,
  type HuntedSystem,
  type Inherited,
  reportedFailure,
  reportedRun,
  standingOf,
  type Untried,
} from './hunt-report.ts';
import { huntSentence } from './hunt-sentence.ts';
import { HuntWorlds } from './hunt-worlds.ts';
import { PendingFailures } from './pending-failures.ts';
import { RuleYields } from './rule-yields.ts';
import { addSighting, type Sightings } from './sightings.ts';
import { proofOfSurvivedKill } from './survived-kill.ts';

/** `continues`: whether the hunt goes on after a failure (default: false). `simulated`: as for `HuntWorlds`. */
type Options = Readonly<{ continues?: boolean; simulated?: HuntOffer | string | undefined }>;

/** `known`: the entries that hold. `remembered`: those whose triggers most runs avoid from the start. `doubts`: as for `verdictOf`. */
type Ending = Pick<HuntedSystem, 'firstSeed' | 'durationMs' | 'isInterrupted' | 'baseline' | 'store'> &
  Readonly<{
    runsMax: number | null;
    known?: readonly KnownBug[];
    /** Whether the pending failures count as findings (default: true). */
    hasPending?: boolean;
    inherited?: Inherited;
    remembered?: readonly string[];
    doubts?: readonly Reason[];
  }>;

/** A hunt keeps the first run of so many reasons for `unknown`. */
const unknownKindsMax = 10;

/** What a hunt remembers of its runs, wherever they ran. Pure. */
export class HuntRecord {
  readonly findings: Findings;
  readonly pending: PendingFailures;
  readonly proofs: HuntProofs;
  readonly worlds: HuntWorlds;
  readonly promises: HuntPromises = new HuntPromises();
  readonly #name: string;
  readonly #done = { runs: new Set<number>(), usualRuns: 0, faults: new Set<string>(), workloads: new Set<string>() };
  readonly #unknown = new Map<string, Sightings>();
  /** The numbers of the runs whose trouble was excused after they were counted. */
  readonly #excused = new Set<number>();
  readonly #aside = new SideFailures();
  readonly #repeats = { twice: 0, different: 0, first: null as DifferentRuns | null };
  readonly #compared = { runs: 0, alike: 0 };
  readonly #yields = new RuleYields();
  /** Whether each valid run so far is the first dense one, or an added one. */
  #hasOnlyShortRuns = true;
  #hasJudgedRun = false;
  /** What the added runs have shown. It stays apart, because the other proofs steer the usual runs. */
  readonly #added: Evidence[] = [];
  /** The subjects of their workloads, and of their faults that took effect, whatever their verdicts. */
  readonly #inAddedRuns = new Set<string>();
  #tried = nothingTried;
  #lastNewsRun = 0;
  /** Null: no run has had busy threads. */
  #runsWithHolds: number | null = null;

  /** `name`: of the system. */
  constructor(name: string, offer: HuntOffer, { continues = false, simulated }: Options = {}) {
    this.findings = new Findings(continues);
    this.pending = new PendingFailures(this.findings);
    this.#name = name;
    this.worlds = new HuntWorlds(offer, simulated);
    this.proofs = new HuntProofs(this.worlds);
  }

  /** What the usual runs still have to try. The report also counts the added ones. */
  get untried(): Untried {
    return {
      faults: this.worlds.offer.kinds.filter((name) => !this.#done.faults.has(name)),
      workloads: this.worlds.offer.workloads.filter((name) => !this.#done.workloads.has(name)),
    };
  }

  /** The faults that no run has injected, and those of the definition that have not taken effect, because the hunt is not `valid` without them. */
  get wantedFaults(): readonly string[] {
    const { faults } = this.untried;
    return [...(faults.length > 0 ? faults : this.proofs.retried), ...this.proofs.declared];
  }

  /** As `owed` of `HuntProofs`. */
  get owedFaults(): readonly string[] {
    return this.proofs.owed;
  }

  /** False: no run has got as far as its verdict. */
  get hasJudgedRun(): boolean {
    return this.#hasJudgedRun;
  }

  /** Whether two runs of one plan have differed. */
  get hasDiffered(): boolean {
    return this.#repeats.different > 0;
  }

  isNewFailure(ended: Omit<PlanAttempt, 'reached'>): boolean {
    return this.findings.isNew(ended);
  }

  /** The directories that the report will name if this run is added next. */
  keptDirectories(ended: HuntedPlan): readonly string[] {
    const aside = (ended.aside ?? []).flatMap((one) => (this.#aside.isNew(one) ? (one.directory ?? []) : []));
    return [...this.#ownDirectories(ended), ...aside];
  }

  /** True: the report will name it. */
  setAside(failure: SideFailure): boolean {
    return !this.findings.has(failureKey(failure)) && this.#aside.add(failure);
  }

  #ownDirectories(ended: HuntedPlan): readonly string[] {
    const { directory, second } = ended;
    if (directory === null) return [];
    if (second?.difference && this.#repeats.first === null) return [directory, second.directory];
    return this.isNewFailure(ended) || this.#isNewUnknown(withoutOldBugs(ended)) ? [directory] : [];
  }

  #isNewUnknown(run: HuntedPlan): boolean {
    const alike = [...this.#unknown.values()].filter(({ first }) => this.#isExcused(first) === this.#isExcused(run));
    return run.verdict === 'unknown' && alike.length < unknownKindsMax && !this.#unknown.has(this.#unknownKey(run));
  }

  /** A run without an excuse may decide the verdict, so an excused one does not stand for it. */
  #unknownKey(run: HuntedPlan): string {
    const { first } = this.#unknown.get(failureKey(run)) ?? {};
    const isApart = first !== undefined && this.#isExcused(first) && !this.#isExcused(run);
    return `${failureKey(run)}${isApart ? ' that no fault explains' : ''}`;
  }

  #isExcused({ number, evidence }: HuntedPlan): boolean {
    return this.#excused.has(number) || evidence?.wanted.some(({ subject }) => subject === behindOldTrouble) === true;
  }

  /** The run with the `complaint` that the verdict names comes first, and the excused ones come last. */
  #unknownRuns(complaint: string | null): HuntedSystem['unknown'] {
    const rank = ({ first }: Sightings): number =>
      this.#isExcused(first) ? 2 : complaint !== null && first.evidence?.complaint === complaint ? 0 : 1;
    return [...this.#unknown.values()].toSorted((one, other) => rank(one) - rank(other)).map(reportedRun);
  }

  #addUnknown(run: HuntedPlan): void {
    if (this.#isNewUnknown(run)) this.#unknown.set(this.#unknownKey(run), { first: run, runs: [], later: [] });
    const same = this.#unknown.get(this.#unknownKey(run));
    if (same !== undefined && run.verdict === 'unknown') addSighting(same, run);
  }

  /** Returns the findings that the run has. */
  add(ended: HuntedPlan): readonly FindingGroup[] {
    const { number, freshCount, second, one, directory, violations = [], tried = nothingTried } = ended;
    this.#addUnknown(withoutOldBugs(ended));
    for (const failure of ended.aside ?? []) this.#aside.add(failure);
    if (one.isAdded !== true) this.#addUsual(ended);
    if (ended.verdict === 'valid')
      this.#hasOnlyShortRuns &&=
        one.isAdded === true || (this.#done.usualRuns === 1 && one.isDense === true && one.sort !== 'services');
    this.#done.runs.add(number);
    this.worlds.add(ended);
    this.#hasJudgedRun ||= ended.proved !== undefined;
    if (one.isAdded === true) this.#addAdded(ended);
    this.promises.add(ended);
    this.#yields.add(ended);
    this.#tried = triedTogether(this.#tried, tried);
    if (ended.hasHolds === true || ended.hasBusyThreads === true)
      this.#runsWithHolds = (this.#runsWithHolds ?? 0) + Number(ended.hasHolds === true);
    if (freshCount > 0) this.#lastNewsRun = number;
    if (second !== undefined) this.#repeats.twice += 1;
    if (second?.difference) {
      this.#repeats.different += 1;
      const directories = [directory ?? [], second.directory].flat();
      this.#repeats.first ??= { run: number, seed: one.seed, directories, difference: second.difference };
    }
    const differences = violations.flatMap(({ standing }) => standing?.difference ?? []);
    if (differences.length > 0) this.#compared.runs += 1;
    if (differences.length > 0 && differences.every(({ kind }) => kind === 'none')) this.#compared.alike += 1;
    this.pending.settle(number, ended);
    return this.findings.add(ended);
  }

  /** Takes a counted run whose complaint or doubt has turned out to be old. */
  excuse(run: HuntedPlan): void {
    this.#excused.add(run.number);
    if (run.one.isAdded !== true) return this.proofs.excuse(run);
    const at = this.#added.findIndex(({ complaint }) => complaint === run.evidence?.complaint);
    const own = this.#added[at];
    if (own !== undefined) this.#added[at] = asOldTrouble(own);
  }

  #addAdded(ended: HuntedPlan): void {
    const { one, tried = nothingTried } = ended;
    this.#added.push(evidenceOfAdded(ended), this.proofs.choicesShownBy(ended));
    for (const subject of [workloadSubject(one.workload), ...Object.keys(tried.faults).map(faultSubject)])
      this.#inAddedRuns.add(subject);
  }

  /** `HuntProofs` knows only the usual runs, so it takes the faults and workloads of the others for untried. */
  #withAddedRuns(proof: WantedProof): WantedProof {
    const { subject, isRequired, reasonId } = proof;
    const wasTried = !isRequired && reasonId === 'untried' && this.#inAddedRuns.has(subject);
    return wasTried ? { subject, isRequired, why: 'no run with it has passed' } : proof;
  }

  #addUsual(ended: HuntedPlan): void {
    const { one, injected } = ended;
    // A dense run injects only some of the faults that it is allowed.
    for (const name of injected ?? one.faults.map((fault) => fault.name)) this.#done.faults.add(name);
    for (const name of ended.unusable ?? []) this.#done.faults.add(name);
    this.#done.workloads.add(one.workload);
    this.#done.usualRuns += 1;
    this.proofs.add(ended);
  }

  report({ counts, reached }: HuntedCases, ending: Ending): HuntedSystem {
    const { runsMax, doubts = [], hasPending = true, inherited, known = [], remembered = [], ...given } = ending;
    const pending = hasPending ? this.pending.findings(given.baseline !== undefined || known.length > 0) : [];
    const uncounted = new Set(pending.flatMap(({ runs }) => runs).filter((run) => !this.#done.runs.has(run)));
    const failures = [...this.findings.all, ...pending]
      .map((group) => reportedFailure(group, { system: this.#name, store: given.store, known }))
      .concat(inherited?.failures ?? [])
      .toSorted((one, other) => Number(standingOf(other) === 'new') - Number(standingOf(one) === 'new'));
    const facts = {
      ...given,
      ...this.#statistics(reached, inherited),
      runs: { ...counts, invalid: counts.invalid + uncounted.size },
      failures,
    };
    const { wanted, evidence } = this.proofs.shown({
      hasAllRuns: this.worlds.hasAllRuns(runsMax),
      hasBusyThreads: this.#runsWithHolds !== null,
      waitedForLeader: this.#tried.events['leader-change'] !== undefined,
    });
    const added = together(this.#added);
    const ofRuns = together([evidence, added]);
    const promises = this.promises.evidence(this.worlds.offer.asked.length === 0 ? wanted : [], ofRuns);
    const goals = evidenceOfGoals(facts);
    const ofWorlds = this.worlds.evidence;
    // Only a user who has asked for the simulator relies on runs that repeat.
    const isInDoubt = this.hasDiffered && !this.worlds.hasBoth;
    const differs = `no violation was found, but ${this.#name} does not repeat in the simulator`;
    const avoided = remembered.map((fingerprint) => ({ fingerprint, standing: 'known' }) as const);
    const findings = [...failures.map(({ violations }) => violations[0]), ...avoided];
    const shown = {
      wanted: [...wanted.map((proof) => this.#withAddedRuns(proof)), ...proofOfSurvivedKill(ofRuns, findings)],
      evidence: together([ofRuns, promises, goals, ofWorlds]),
      ...doubtFields(isInDoubt ? [...doubts, { id: 'notRepeatable', sentence: differs }] : doubts),
    };
    const decided = verdictOf({ ...shown, findings, known });
    const untested = { all: untestedOf(decided.missing), inSentence: untestedOf(doubtedProofs(decided)) };
    return {
      version: 1,
      verdict: decided.verdict,
      reasonId: decided.reasonId === 'noRun' && given.isInterrupted ? 'cancelled' : decided.reasonId,
      ...huntSentence(decided, {
        ...facts,
        shown,
        kinds: this.worlds.offer.kinds,
        untriedChoices: this.proofs.untriedChoices.filter(
          (subject) => !Object.hasOwn(added.shown, subject) && !this.#inAddedRuns.has(subject),
        ),
        standing: [...(this.worlds.offer.undrawn ?? []), ...promises.wanted, ...goals.wanted, ...ofWorlds.wanted].map(
          ({ subject }) => subject,
        ),
        hasOnlyShortRuns: this.#hasOnlyShortRuns && counts.valid > 0,
      }),
      unproved: decided.missing
        .filter(({ subject, isRequired }) => isRequired && /^(?!turn:|part:)/.test(subject))
        .map(({ subject, why }) => ({ subject: subject.replace(/^effect:/, faultSubject('')), why })),
      shown,
      ...heldPromises(decided),
      notTested: untested.all.map(untestedPhrase),
      untested,
      ...facts,
      unknown: this.#unknownRuns(shown.evidence.complaint),
    };
  }

  /** The fields of the report that only tell what the runs have done. */
  #statistics(reached: ReadonlySet<string>, inherited: Inherited | undefined) {
    const count = (sort: string): number => [...reached].filter((text) => text.startsWith(`${sort}:`)).length;
    const aside = new SideFailures([...this.#aside.all, ...(inherited?.otherFailures ?? [])]);
    const otherFailures = aside.all.filter((failure) => !this.findings.has(failureKey(failure)));
    return {
      workloads: [...this.#done.workloads],
      tried: this.#tried,
      untried: {
        faults: this.untried.faults.filter((name) => !this.#inAddedRuns.has(faultSubject(name))),
        workloads: this.untried.workloads.filter((name) => !this.#inAddedRuns.has(workloadSubject(name))),
      },
      idleFaults: this.proofs.idle,
      ...(this.#runsWithHolds !== null && { runsWithHolds: this.#runsWithHolds }),
      reached: { leaderChanges: count('leader'), clientErrors: count('error'), logLines: count('log') },
      ...declaredGoals(reached),
      lastNewsRun: this.#lastNewsRun,
      yields: this.#yields.with(this.findings.all),
      ...(otherFailures.length > 0 && { otherFailures }),
      ...(this.#compared.runs > 0 && { compared: { ...this.#compared } }),
      environments: this.worlds.report,
      ...(this.worlds.simulates && { repeats: { ...this.#repeats } }),
    };
  }
}

/** A run with only old bugs and a complaint makes the hunt `unknown`, so the report names it among those runs. */
function withoutOldBugs(ended: HuntedPlan): HuntedPlan {
  const { verdict, evidence, violations = [] } = ended;
  const sentence = evidence?.complaint ?? null;
  if (verdict !== 'invalid' || sentence === null || violations.some(isNew)) return ended;
  return { ...ended, verdict: 'unknown', sentence, kind: fingerprintOfSentence(sentence), fingerprint: null };
}

/** An added run owes no proof, and leaves no doubt if it misses its aim. Its failure or complaint counts like any other. */
function evidenceOfAdded(ended: HuntedPlan): Evidence {
  const { runs, shown, complaint, complaintId, wanted: all } = ended.evidence ?? evidenceOfVerdict(ended);
  const wanted = all.filter(({ subject }) => subject === behindOldTrouble);
  return {
    ...noEvidence,
    runs: { ...runs, inconclusive: 0 },
    wanted,
    complaint,
    complaintId,
    ...(runs.inconclusive === 0 && { shown }),
  };
}
