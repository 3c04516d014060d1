import { writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { storedSetting } from '#definitions';
import { durationMs, oneOf, shellQuoted } from '#foundation';
import { environmentNames } from '#harness/plan';
import { newDirectory, writeJson } from '#harness/run';
import { timeStamp } from '#harness/runner';
import { type QuorumSystem, systemText } from '#quorums';
import {
  type CheckReport,
  type Circumstances,
  checkReport,
  comparison,
  lostText,
  requirementLines,
  todayOf,
  witnessText,
} from '#quorums/report';
import { builtInHabits, crashFigures } from '../measure/crash-figures.ts';
import { untestedRules } from '../rules/staged-rules.ts';
import { type Answer, answerOf, type Certificate } from './certificate.ts';
import { certificatePage } from './certificate-page.ts';
import { type Change, changeFiles, changeObjection, changeOf, changeOverText, stepWords } from './change-over.ts';
import { commandText } from './command-text.ts';
import { convictingScene } from './convicting-scene.ts';
import { comparedCrashes } from './crashes-text.ts';
import { failedRules } from './failed-rules.ts';
import { failuresIn } from './failures.ts';
import { statedPhases } from './phases-text.ts';
import { required } from './proofs.ts';
import type { Tested, TestSource } from './test-source.ts';

/** The options of `quorum certify` as the user wrote them. The page repeats them. */
export type CertifyOptions = Readonly<
  Partial<Record<'zones' | 'today' | 'latency' | 'system' | 'image' | 'environment' | 'timeLimit' | 'seed', string>> & {
    requireContestedPick?: boolean;
    /** Whether a failed scene is reduced (default: true). */
    explain?: boolean;
    set?: readonly string[];
    store: string;
  }
>;

export type CertifyRequest = Readonly<{
  candidate: QuorumSystem;
  /** The candidate as the user named it. */
  file: string;
  circumstances: Circumstances;
  options: CertifyOptions;
  source: TestSource;
  signal: AbortSignal;
  say: (line: string) => void;
  onTimeLimit?: (timeLimitMs: number) => void;
}>;

/** `page`: the path of the page for the change request. */
export type Certified = Readonly<{ certificate: Certificate; answer: Answer; page: string }>;

/** Examines a change of the quorums, tests it if the system can be given quorums, and writes a page. @throws UsageError */
export async function certify({
  candidate,
  file,
  circumstances,
  options,
  source,
  signal,
  say,
  onTimeLimit,
}: CertifyRequest): Promise<Certified> {
  const today = todayOf(candidate, circumstances);
  const given =
    options.environment === undefined ? null : oneOf('--environment', options.environment, environmentNames);
  const timeLimitMs = durationMs('--time-limit', options.timeLimit ?? source.defaultTimeLimit);
  onTimeLimit?.(timeLimitMs);
  const store = resolve(options.store);
  const started = new Date();
  const startMs = performance.now();
  const nowMs = (): number => performance.now() - startMs;
  const report = checkReport(candidate, { ...circumstances, today });
  const lost = lostText(report.zones);
  const isSafe = report.safety === 'safe';
  const isTodayAssumed = circumstances.today === null;
  const words = stepWords(options.system, [file, options.today]);
  const how = { method: source.changeMethod, isTodayAssumed, model: circumstances.model ?? {}, words };
  const change = isSafe ? changeOf(today, candidate, how) : null;
  const ofChange = change === null ? null : changeObjection(change);
  const obstacle = source.obstacle ?? (isTodayAssumed ? null : (source.obstacleFrom?.(today) ?? null));
  const untested = whyUntested(change, obstacle);
  const environment = given ?? (untested === null ? await source.defaultEnvironment({ store, signal, say }) : null);
  const known = lost === null ? ofChange && `NOT ENOUGH EVIDENCE: ${ofChange.reason}` : `DO NOT: ${lost}`;
  if (untested === null && known !== null) say(`${known}. The tests run anyway; Ctrl-C writes the page immediately.`);
  const {
    foundPhases = null,
    crashRows = { today: [], candidate: [] },
    proofs,
    ...tests
  } = untested === null && environment !== null
    ? await source.perform({
        candidate,
        today,
        isTodayAssumed,
        testsChange: !isTodayAssumed && change?.sideBySide === 'safe',
        environment,
        delays: circumstances.delays,
        store,
        startedAt: timeStamp(started),
        timeLimitMs,
        hasTimeLimit: options.timeLimit !== undefined,
        nowMs,
        signal,
        say,
      })
    : noTests(untested ?? '', obstacle);
  const phases = source.hasLeader === undefined ? null : statedPhases(foundPhases, source.hasLeader, candidate);
  const habits = phases ?? builtInHabits;
  const directory = newDirectory(join(store, 'certificates'), timeStamp(started));
  const leftMs = timeLimitMs - nowMs();
  const system = options.explain === false ? undefined : source.system;
  const failures = failuresIn(tests.trials);
  const scene = await convictingScene(failures, { system, store, directory, leftMs, signal, say });
  const ofToday = checkReport(today, circumstances);
  const certificate: Certificate = {
    version: 1,
    startedAt: started.toISOString(),
    tookMs: Math.round(nowMs()),
    command: commandOf(file, { ...options, ...source.drawn, ...(environment !== null && { environment }) }),
    candidate: systemText(candidate),
    today: systemText(today),
    isNotForRaft: report.isNotForRaft,
    isTodayUnsafe: ofToday.safety === 'unsafe',
    safety: report.safety,
    objection: isSafe ? null : objectionIn(report),
    proof: {
      today: requirementLines(today, ofToday),
      candidate: requirementLines(candidate, report),
    },
    counterexample: counterexampleIn(report, file, options),
    comparison: comparison(today, candidate, { ...circumstances, ...(phases !== null && { protocol: phases }) }),
    crashes: comparedCrashes(
      crashFigures(today, habits, crashRows.today),
      crashFigures(candidate, habits, crashRows.candidate),
      isTodayAssumed,
    ),
    phases,
    zones: report.zones,
    contestedPicks: null,
    denseHunt: null,
    rules: source.hasLeader === undefined ? [] : untestedRules('no tests ran'),
    ...tests,
    scene,
    failedRules: source.system === undefined ? null : await failedRules(failures, { candidate, reduced: scene, say }),
    delaysFrom: options.latency ?? null,
    environment,
    isInterrupted: signal.aborted,
    ...source.about,
    change,
    changeOver: change === null ? 'Only safe quorums may be rolled out.' : changeOverText(change),
    notCovered: [...notSpecified(options), ...tests.notCovered],
  };
  const answer = answerOf({ ...certificate, proofs, passedText: source.passedText(certificate) }, lost);
  const page = join(directory, 'certificate.html');
  writeFileSync(page, certificatePage(certificate, answer));
  writeJson(join(directory, 'certificate.json'), { ...certificate, answer });
  for (const { name, content } of change === null ? [] : changeFiles(change))
    writeFileSync(join(directory, name), content);
  return { certificate, answer, page };
}

const harms: Readonly<Record<string, string>> = {
  alarm: 'a leader may find two values and stop',
  'two leaders': 'two nodes can lead the same term',
};

function objectionIn({ reason, consequence, nearestSafe }: CheckReport): string {
  if (reason !== null) return reason;
  const harm = harms[consequence ?? ''] ?? 'two values may be chosen';
  return `the quorums are unsafe: ${harm}; the nearest safe ones are ${nearestSafe.map(({ text }) => text).join(' or ')}`;
}

function counterexampleIn(
  { witness, consequence }: CheckReport,
  file: string,
  { system = '' }: CertifyOptions,
): readonly string[] {
  if (witness === null) return [];
  // The rounds of the built-in node have owners, so only the user's nodes can show two leaders.
  const ofRivals = [
    'run',
    'register',
    '--system',
    system,
    '--environment',
    'sim',
    '--quorums',
    file,
    '--unsafe-quorums',
    '--nemesis',
    'quorum:scenes',
  ];
  const command = consequence === 'two leaders' ? ofRivals : ['quorum', 'break', file, '--run'];
  return [...witnessText(witness), `Reproduce: ${commandText(command)}`];
}

/** Why no nodes run; null: they do. */
function whyUntested(change: Change | null, obstacle: string | null): string | null {
  if (change === null) return 'only safe quorums are tested';
  if (changeObjection(change)?.verdict === 'invalid') return 'the change itself is unsafe';
  return obstacle === null ? null : 'the nodes of your system cannot be tested with these quorums';
}

function noTests(reason: string, obstacle: string | null): Tested {
  const missing =
    obstacle === null
      ? []
      : [`the quorums are safe, but they were not tested on the nodes of your system: ${obstacle}`];
  return {
    proofs: { wanted: [required('tests', missing[0] ?? null)], shown: [] },
    trials: [],
    controls: [],
    measured: [],
    paths: [],
    missing,
    nodes: `No tests ran: ${reason}.`,
    notCovered: ['Faults, load, answer times and the change itself: no nodes ran.'],
  };
}

function notSpecified({ latency, zones, today }: CertifyOptions): readonly string[] {
  return [
    ...(today === undefined ? ['Your current quorums: majorities were assumed; specify others with --today.'] : []),
    ...(latency === undefined ? ['The delays between your nodes: specify them with --latency.'] : []),
    zones === undefined
      ? 'Which nodes may fail together: specify them with --zones.'
      : 'The loss of a whole zone: it was computed, not tested.',
  ];
}

function commandOf(file: string, options: CertifyOptions): string {
  const given = (['zones', 'today', 'latency', 'system', 'image', 'environment', 'seed'] as const).flatMap((name) => {
    const value = options[name];
    return value === undefined ? [] : [`--${name} ${shellQuoted(value)}`];
  });
  return [
    'npx ballotproof quorum certify',
    shellQuoted(file),
    ...given,
    ...(options.set ?? []).map((setting) => `--set ${shellQuoted(storedSetting(setting))}`),
    ...(options.requireContestedPick === true ? ['--require-contested-pick'] : []),
    ...(options.timeLimit === undefined ? [] : [`--time-limit ${shellQuoted(options.timeLimit)}`]),
  ].join(' ');
}
