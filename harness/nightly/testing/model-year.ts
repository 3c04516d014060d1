/** The judge of the ledger: a year of nights on a model of a project. The real code chooses the commands and judges their records. */
import type { NightSummary } from '../night.ts';
import type { Suite } from '../suite.ts';
import { type Commit, Project, runMs, type TrueBug, type YearPlan } from './model-project.ts';

/** `hasLedger` false: the cache has lost the earlier nights. */
export type ModelNight = Readonly<{ suite: Suite; startedAt: string; project: Project; hasLedger: boolean }>;

/** `openMs`: the time that the turns of open bugs have taken. */
export type ModelAnswer = Readonly<{ summary: NightSummary; openMs: number }>;

const noScore = {
  nightsWithoutBug: 0,
  ofThemNotGreen: 0,
  ofThemRed: 0,
  bugsSeen: 0,
  fixedTooEarly: 0,
  newTwice: 0,
  fixesWithTest: 0,
  ofThemClosedNextNight: 0,
  fixesWithoutTest: 0,
  ofThemClosed: 0,
  greenWithSighting: 0,
  /** The build has a bug that the ledger lists as open, and that no commit has declared fixed. */
  greenWithOpenBug: 0,
  /** The build has shown a bug since the ledger was last lost. */
  greenOnShownBuild: 0,
  /** It has shown one only before that. */
  greenAfterLoss: 0,
  /** The ledger calls a bug fixed, and the tested branch has never had its fix. */
  fixedOnBranchWithout: 0,
  nightsWithoutNewTest: 0,
  nightsOverAThird: 0,
};

export type Score = typeof noScore;

const runsOfNight = { usual: 300, short: 20 } as const;
const roughChances = { shortNight: 0.3, lostCache: 0.01 } as const;

/** `perform` makes one night, and keeps what the next one needs. */
export async function scoreYear(plan: YearPlan, perform: (night: ModelNight) => Promise<ModelAnswer>): Promise<Score> {
  const project = new Project(plan);
  const score = { ...noScore };
  /** The true bug behind each id that a report has named. */
  const named = new Map<string, TrueBug>();
  const [early, twice, closedEver, reported] = [0, 1, 2, 3].map(() => new Set<TrueBug>()) as [Bugs, Bugs, Bugs, Bugs];
  const [shownEver, shown] = [new Set<Commit>(), new Set<Commit>()];
  for (let night = 0; night < plan.nights; night++) {
    const startedAt = new Date(Date.UTC(2027, 0, 1 + night)).toISOString();
    project.beginNight(night);
    const hasLedger = !(plan.isRough && project.happens(roughChances.lostCache));
    if (!hasLedger) for (const memory of [shown, reported, named]) memory.clear();
    const isShort = plan.isRough && project.happens(roughChances.shortNight);
    const suite = suiteOf(project, runsOfNight[isShort ? 'short' : 'usual']);
    const { summary, openMs } = await perform({ suite, startedAt, project, hasLedger });
    const { tested, sighted } = project;
    const isGreen = summary.verdict === 'green';
    score.nightsWithoutBug += Number(tested.bugs.length === 0);
    score.ofThemNotGreen += Number(tested.bugs.length === 0 && !isGreen);
    score.ofThemRed += Number(tested.bugs.length === 0 && summary.verdict === 'red');
    const open = (summary.bugs ?? []).filter(({ state, declared }) => state !== 'fixed' && declared === null);
    score.greenWithOpenBug += Number(
      isGreen && tested.bugs.some((bug) => open.some(({ id }) => named.get(id) === bug)),
    );
    score.greenWithSighting += Number(isGreen && sighted.size > 0);
    score.greenOnShownBuild += Number(isGreen && shown.has(tested));
    score.greenAfterLoss += Number(isGreen && shownEver.has(tested) && !shown.has(tested));
    score.nightsWithoutNewTest += Number(!summary.records.some(({ kind }) => kind === 'test'));
    score.nightsOverAThird += Number(openMs > suite.timeLimitMs / 3);
    if (sighted.size > 0) for (const builds of [shown, shownEver]) builds.add(tested);
    for (const bug of sighted) bug.fixNight = Math.min(bug.fixNight, night + project.rng.int(1, 14));
    const news = summary.findings.flatMap(({ sentence, state, first: { bug: id = '' } }) => {
      const bug = project.bugIn(sentence);
      if (bug === undefined) return [];
      named.set(id, bug);
      bug.id = id;
      return state === 'new' ? bug : [];
    });
    for (const bug of news) (reported.has(bug) ? twice : reported).add(bug);
    const fixed = (summary.bugs ?? []).filter(({ state }) => state === 'fixed');
    const closed = fixed.flatMap(({ id, fixed: moment }) => (moment?.at === startedAt ? (named.get(id) ?? []) : []));
    for (const bug of closed) (tested.bugs.includes(bug) ? early : closedEver).add(bug);
    const isMissed = (bug: TrueBug): boolean =>
      !early.has(bug) && closedEver.has(bug) && fixed.some(({ id }) => id === bug.id && named.get(id) === bug);
    score.fixedOnBranchWithout += Number(tested.bugs.some(isMissed));
    const mended = project.all.filter((bug) => bug.fixNight === night && bug.hasTest && tested === project.main);
    score.fixesWithTest += mended.length;
    score.ofThemClosedNextNight += mended.filter((bug) => closed.includes(bug)).length;
  }
  const seen = project.all.filter(({ fixNight }) => fixNight !== Infinity);
  const withoutTest = seen.filter(({ hasTest, fixNight }) => !hasTest && fixNight < plan.nights);
  return {
    ...score,
    bugsSeen: seen.length,
    fixedTooEarly: early.size,
    newTwice: twice.size,
    fixesWithoutTest: withoutTest.length,
    ofThemClosed: withoutTest.filter((bug) => closedEver.has(bug)).length,
  };
}

type Bugs = Set<TrueBug>;

function suiteOf({ commands }: Project, runs: number): Suite {
  return {
    timeLimitMs: runs * runMs,
    keepBytes: 1e9,
    controls: [{ command: 'run canary --time-limit 10', weight: 1 }],
    tests: commands.map((command) => ({ command, weight: 1 })),
    known: [],
    places: new Map(),
  };
}
