/**
 * The judge of the ledger: a year of nights on a model of a project. Commits bring bugs with known rates, and later their fixes. The real code
 * chooses the commands and judges their records, and only the model knows the truth.
 */
import { type Rng, seededRng } from '#foundation';
import { evidenceOfVerdict } from '#harness/judge';
import type { NightRecord, NightSummary } from '../night.ts';
import type { CommandOutcome } from '../subcommand/run-command.ts';
import type { Suite } from '../suite.ts';

/** `mishaps`: the records of real disturbances. `hasBugs`: whether commits bring any. */
export type YearPlan = Readonly<{ seed: number; nights: number; mishaps: readonly CommandOutcome[]; hasBugs: boolean }>;

export type ModelRequest = Pick<NightRecord, 'command' | 'seed' | 'retests'>;

/** `learn`: what the experiments about a failure add to its record. */
export type ModelNight = Readonly<{
  suite: Suite;
  startedAt: string;
  newSeed: () => number;
  run: (request: ModelRequest) => CommandOutcome;
  learn: (record: NightRecord) => NightRecord;
}>;

export type Score = Record<
  | 'nightsWithoutBug'
  | 'ofThemNotGreen'
  | 'bugsSeen'
  | 'fixedTooEarly'
  | 'newTwice'
  | 'fixesWithTest'
  | 'ofThemClosedNextNight'
  | 'greenWithSighting',
  number
>;

/** `testRate`: that of its test file; null: the simulator does not have the bug. `fixNight` is set when the team hears of it. */
type TrueBug = {
  readonly name: string;
  readonly command: string;
  readonly symptom: string;
  readonly trigger: string;
  readonly rate: number;
  readonly testRate: number | null;
  fixNight: number;
  hasTest: boolean;
  timesNew: number;
  isClosedEarly: boolean;
};

const runMs = 30_000;
const sorts = ['network', 'restart', 'power', 'clock'];
const chances = { commit: 0.7, bug: 0.1, mishap: 0.01, simulated: 0.75, foundAgain: 0.8, doubtful: 0.2 } as const;
const rates = { most: 1 / 2, least: 1 / 1000 } as const;
const symptomsOfTest = 8;
const suite: Suite = {
  timeLimitMs: 300 * runMs,
  keepBytes: 1e9,
  controls: [{ command: 'run canary --time-limit 10', weight: 1 }],
  tests: ['register', 'set', 'append'].map((name) => ({ command: `run ${name} --time-limit 10`, weight: 1 })),
  known: [],
  places: new Map(),
};

/** `perform` makes one night, and keeps what the next one needs. */
export async function scoreYear(plan: YearPlan, perform: (night: ModelNight) => Promise<NightSummary>): Promise<Score> {
  const project = new Project(plan);
  const score = {
    nightsWithoutBug: 0,
    ofThemNotGreen: 0,
    fixesWithTest: 0,
    ofThemClosedNextNight: 0,
    greenWithSighting: 0,
  };
  /** The true bug behind each fingerprint or id that a report has named. */
  const named = new Map<string, TrueBug>();
  for (let night = 0; night < plan.nights; night++) {
    const startedAt = new Date(Date.UTC(2027, 0, 1 + night)).toISOString();
    project.beginNight(night);
    const summary = await perform({
      suite,
      startedAt,
      newSeed: () => project.rng.int(0, 2 ** 31 - 1),
      run: (request) => project.run(request),
      learn: (record) => project.learn(record),
    });
    const isGreen = summary.verdict === 'green';
    score.nightsWithoutBug += Number(project.present.length === 0);
    score.ofThemNotGreen += Number(project.present.length === 0 && !isGreen);
    score.greenWithSighting += Number(isGreen && project.sighted.size > 0);
    for (const bug of project.sighted) bug.fixNight = Math.min(bug.fixNight, night + project.rng.int(1, 14));
    const findings = summary.findings.map((one) => ({ ...one, bug: project.bugIn(one.sentence) }));
    for (const { bug, state } of findings) if (bug && state === 'new') bug.timesNew++;
    for (const { bug, first, fingerprint } of findings) if (bug) named.set(first.bug ?? fingerprint, bug);
    const fixed = summary.bugs?.filter((one) => one.fixed?.at === startedAt).map(({ id }) => id) ?? summary.gone;
    const closed = fixed.flatMap((name) => named.get(name) ?? []);
    for (const bug of closed) bug.isClosedEarly ||= project.present.includes(bug);
    const mended = project.all.filter(({ fixNight, hasTest }) => fixNight === night && hasTest);
    score.fixesWithTest += mended.length;
    score.ofThemClosedNextNight += mended.filter((bug) => closed.includes(bug)).length;
  }
  const seen = project.all.filter(({ fixNight }) => fixNight !== Infinity);
  return {
    ...score,
    bugsSeen: seen.length,
    fixedTooEarly: seen.filter(({ isClosedEarly }) => isClosedEarly).length,
    newTwice: seen.filter(({ timesNew }) => timesNew > 1).length,
  };
}

class Project {
  readonly rng: Rng;
  readonly all: TrueBug[] = [];
  readonly sighted = new Set<TrueBug>();
  present: readonly TrueBug[] = [];
  readonly #plan: YearPlan;
  #commit = 0;

  constructor(plan: YearPlan) {
    this.#plan = plan;
    this.rng = seededRng(plan.seed);
  }

  beginNight(night: number): void {
    const hasNewBug = this.#plan.hasBugs && this.#happens(chances.bug);
    if (hasNewBug) this.#addBug();
    if (hasNewBug || this.all.some(({ fixNight }) => fixNight === night) || this.#happens(chances.commit))
      this.#commit++;
    this.present = this.all.filter(({ fixNight }) => fixNight > night);
    this.sighted.clear();
  }

  run({ command, retests }: ModelRequest): CommandOutcome {
    if (retests !== undefined) return this.#retest(retests, Number(/--seeds (\d+)/.exec(command)?.[1]));
    const { mishaps } = this.#plan;
    if (this.#happens(chances.mishap)) return { ...this.rng.pick(mishaps), systems: this.#systems, tookMs: runMs };
    if (command.includes('canary')) return { ...this.#outcome('invalid'), fingerprint: 'canary' };
    const shown = this.present.filter((bug) => bug.command === command && this.#happens(bug.rate));
    if (shown.length === 0) return this.#outcome('valid');
    const bug = this.rng.pick(shown);
    // Any other faults may have come before the violation.
    return this.#failure(bug, sorts.filter((sort) => sort === bug.trigger || this.#happens(0.5)).toSorted());
  }

  learn(record: NightRecord): NightRecord {
    const bug = this.bugIn(record.sentence);
    if (!bug?.testRate || !this.#happens(chances.foundAgain)) return record;
    const { name, symptom, trigger, testRate } = bug;
    const failed = [1, 2, 3].filter(() => this.#happens(testRate)).length;
    const isDoubtful = this.#happens(chances.doubtful);
    bug.hasTest ||= failed > 0;
    return {
      ...record,
      ...(!isDoubtful && { names: { own: `${symptom}-${trigger}`, aliases: [] }, isExplained: true }),
      ...(failed > 0 && { test: { text: '', hash: name, symptom, failed, runs: 3, isDoubtful } }),
    };
  }

  bugIn(sentence: string): TrueBug | undefined {
    return this.all.find(({ name }) => name === sentence);
  }

  /** Bugs that are there at the same time may share a symptom, but then have different triggers. */
  #addBug(): void {
    const { command } = this.rng.pick(suite.tests);
    const symptom = `${this.rng.int(1, symptomsOfTest)}${command.split(' ')[1]}`;
    const free = sorts.filter((sort) => !this.present.some((bug) => bug.symptom === symptom && bug.trigger === sort));
    if (free.length === 0) return;
    this.all.push({
      name: `bug ${this.all.length}`,
      command,
      symptom,
      trigger: this.rng.pick(free),
      rate: rates.most * (rates.least / rates.most) ** this.rng.fraction(),
      testRate: this.#happens(chances.simulated) ? 0.2 + 0.8 * this.rng.fraction() : null,
      fixNight: Infinity,
      hasTest: false,
      timesNew: 0,
      isClosedEarly: false,
    });
  }

  #retest(name: string, seeds: number): CommandOutcome {
    const bug = this.present.find((one) => one.name === name);
    let passed = 0;
    while (passed < seeds && !this.#happens(bug?.testRate ?? 0)) passed++;
    const outcome = bug === undefined || passed === seeds ? this.#outcome('valid') : this.#failure(bug, [bug.trigger]);
    const { evidence } = outcome.shown ?? { evidence: evidenceOfVerdict({ verdict: 'valid', sentence: '' }) };
    return { ...outcome, shown: { wanted: [], evidence: { ...evidence, runs: { ...evidence.runs, passed } } } };
  }

  #failure(bug: TrueBug, after: readonly string[]): CommandOutcome {
    this.sighted.add(bug);
    const fingerprint = `${bug.symptom}-${after.join('+')}`;
    const names = { own: fingerprint, aliases: [] };
    return { ...this.#outcome('invalid'), sentence: bug.name, fingerprint, names, standing: 'new' };
  }

  #outcome(verdict: 'valid' | 'invalid'): CommandOutcome {
    const shown = { wanted: [], evidence: evidenceOfVerdict({ verdict, sentence: '' }) };
    const nothing = { sentence: '', fingerprint: null, directory: null, reproduce: '' };
    return { verdict, ...nothing, shown, systems: this.#systems, tookMs: runMs };
  }

  get #systems(): NonNullable<CommandOutcome['systems']> {
    return [{ name: 'model', commit: String(this.#commit) }];
  }

  #happens(chance: number): boolean {
    return this.rng.fraction() < chance;
  }
}
