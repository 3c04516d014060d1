import { join, resolve } from 'node:path';
import { storedSetting } from '#definitions';
import { durationMs, oneOf, shellQuoted, timeStamp } from '#foundation';
import { limit, notTestedPart, untestedOf, type WantedProof } from '#harness/judge';
import { environmentNames } from '#harness/plan';
import { AnswerFolder } from '#harness/stored';
import { type QuorumSystem, systemJson, systemText } from '#quorums';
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
import { upgradeCertificate } from '#upgrade';
import { crashFigures } from '../measure/crash-figures.ts';
import type { QuorumSubject } from '../quorum-subject.ts';
import { untestedRules } from '../rules/staged-rules.ts';
import { type Answer, answerOf, type Certificate } from './certificate.ts';
import { answerWith, type StoredCertificate, storeCertificate } from './certificate-folder.ts';
import { type Change, changeObjection, changeOf, changeOverText, stepWords } from './change-over.ts';
import { withChangedHosts } from './changed-hosts.ts';
import type { Progress } from './checklist.ts';
import { commandText } from './command-text.ts';
import { convictingScene } from './convicting-scene.ts';
import { comparedCrashes } from './crashes-text.ts';
import { failedRules } from './failed-rules.ts';
import { failuresIn, softwareFindingsIn } from './failures.ts';
import { measuredTimes } from './gain-text.ts';
import { passedTextOf } from './passed-text.ts';
import { performTests } from './perform-tests.ts';
import { statedPhases } from './phases-text.ts';
import { lacking, missingProofs } from './proofs.ts';
import { recordedTests } from './recorded-tests.ts';
import { refuseImpossibleToday } from './refuse-impossible-today.ts';
import { runDirectories } from './run-links.ts';
import { type RunTarget, runTarget } from './run-target.ts';
import { plannedIdentity, testedIdentity } from './tested-identity.ts';
import type { Tested } from './tests-request.ts';
import { usualEnvironment } from './usual-environment.ts';
import { needsItsSteps, type Settings, settingsOf, whyUnchanged } from './way-of-change.ts';
import { withGain } from './with-gain.ts';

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
  subject: QuorumSubject;
  signal: AbortSignal;
  say: (line: string) => void;
  /** Gives the user the answer. */
  print: (certified: Certified) => void;
  onTimeLimit?: (timeLimitMs: number) => void;
  onProgress?: (progress: Progress) => void;
}>;

/** `page`: the path of the page for the change request. */
export type Certified = Readonly<{ certificate: Certificate; answer: Answer; page: string }>;

/** On real nodes, the scenes for proposers and their controls take several minutes. */
const defaultTimeLimit = '20m';

type Unjudged = Omit<Certificate, 'account' | 'missing' | 'notCovered'>;

/**
 * Examines a change of the quorums, tests it, and writes a page. If the same certification was killed after a
 * failure, this one only gives its answer. @throws UsageError
 */
export async function certify(
  request: CertifyRequest,
  perform: typeof performTests = performTests,
): Promise<Certified> {
  const { candidate, file, circumstances, options, subject, signal, say, onTimeLimit, onProgress = () => {} } = request;
  const today = todayOf(candidate, circumstances);
  const given =
    options.environment === undefined ? null : oneOf('--environment', options.environment, environmentNames);
  const target = runTarget(subject, candidate, options);
  const timeLimitMs = durationMs('--time-limit', options.timeLimit ?? defaultTimeLimit);
  onTimeLimit?.(timeLimitMs);
  const store = resolve(options.store);
  const started = new Date();
  const place = { parent: join(store, 'certificates'), file: 'certificate.json', key: keyOf(candidate, options) };
  const startMs = performance.now();
  const nowMs = (): number => performance.now() - startMs;
  const report = checkReport(candidate, { ...circumstances, today });
  const lost = lostText(report.zones);
  const isSafe = report.safety === 'safe';
  const isTodayAssumed = circumstances.today === null;
  const words = stepWords(options.system, [file, options.today]);
  const { changeMethod: method, whyNotGiven } = target;
  const how = { method, isTodayAssumed, model: circumstances.model ?? {}, words, whyNotGiven };
  if (!isTodayAssumed) refuseImpossibleToday(today, candidate, how);
  const change = isSafe
    ? withChangedHosts(changeOf(today, candidate, { ...how, zones: circumstances.zones }), [file, options.today])
    : null;
  const changeOver = change === null ? 'Only safe quorums may be rolled out.' : changeOverText(change);
  const killed = AnswerFolder.takeOver(place);
  if (killed !== null) {
    using folder = killed.folder;
    const doubt = 'they are those of an earlier certification that was killed. Run the command again for new tests';
    const stored = { ...upgradeCertificate(killed.report), change, changeOver, isInterrupted: true, doubt };
    return answerWith(folder, stored, request);
  }
  const ofChange = change === null || needsItsSteps(change) ? null : changeObjection(change);
  const settings: Settings = change === null ? [today] : settingsOf(change, today, candidate, target);
  const obstacle = obstacleOf(target, settings, options);
  const isRuledOut = whyUntested(change, obstacle, null) !== null;
  const environment = given ?? (isRuledOut ? null : await usualEnvironment(target, candidate, { store, signal, say }));
  const whyNoSteps = isRuledOut || environment === null ? null : whyUnchanged(target, settings, environment);
  const untested = whyUntested(change, obstacle, whyNoSteps);
  const known = lost === null ? ofChange && `NOT ENOUGH EVIDENCE: ${ofChange.reason}` : `DO NOT: ${lost}`;
  if (untested === null && known !== null) say(`${known}. The tests run anyway; Ctrl-C writes the page immediately.`);
  const ofToday = checkReport(today, circumstances);
  const command = commandOf(file, { ...options, seed: String(target.firstSeed), ...(environment && { environment }) });
  const identity = await plannedIdentity(target, candidate, untested === null ? environment : null);
  const certificateOf = (
    { foundPhases = null, crashRows = { today: [], candidate: [] }, proofs, ...tests }: Tested,
    afterwards: Partial<Pick<Certificate, 'scene' | 'failedRules' | 'identity'>> = {},
  ): StoredCertificate => {
    const phases = statedPhases(foundPhases, target.hasLeader, candidate);
    const certificate: Unjudged = {
      version: 1,
      takesQuorums: true,
      startedAt: started.toISOString(),
      tookMs: Math.round(nowMs()),
      command,
      identity,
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
      comparison: comparison(today, candidate, { ...circumstances, protocol: phases }),
      crashes: comparedCrashes(
        crashFigures(today, phases, crashRows.today),
        crashFigures(candidate, phases, crashRows.candidate),
        isTodayAssumed,
      ),
      phases,
      zones: report.zones,
      contestedPicks: null,
      denseHunt: null,
      gain: null,
      measured: measuredTimes(tests.gain ?? null, { today: systemText(today), candidate: systemText(candidate) }),
      clusters: [],
      rules: untestedRules(untested === null ? 'the tests ended early' : 'no tests ran'),
      ...tests,
      softwareFindings: softwareFindingsIn(tests.trials),
      ...afterwards,
      delaysFrom: options.latency ?? null,
      environment,
      isInterrupted: signal.aborted,
      model: circumstances.model ?? {},
      addedSettings: target.addedSettings,
      isBuiltIn: target.isBuiltIn,
      controlsIntro: 'The same checks on the same code, set up so that it can lose a write:',
      change,
      changeOver,
    };
    const hasChanged = certificate.identity?.hasChanged === true;
    const ofBuild = lacking(
      'one build',
      hasChanged ? 'the build was changed during the tests; certify it again' : null,
    );
    const wanted = [...ofBuild, ...proofs.wanted, ...notSpecified(options, isTodayAssumed)];
    const judged = {
      ...certificate,
      proofs: { ...proofs, wanted },
      passedText: passedTextOf(certificate, target.nodesWords),
    };
    const { account, ...answer } = answerOf(judged, lost);
    const missing = [tests.doubt ?? [], missingProofs(account).map(({ why }) => why)].flat();
    const notCovered = notTestedPart(untestedOf(account.missing.filter(({ isRequired }) => !isRequired))).items;
    return { ...certificate, account, missing, notCovered, answer };
  };

  const startedAt = timeStamp(started);
  using folder = AnswerFolder.create(place, startedAt);
  const setting = { candidate, today, isTodayAssumed, settings, delays: circumstances.delays };
  const time = { startedAt, timeLimitMs, hasTimeLimit: options.timeLimit !== undefined, nowMs };
  const tested =
    untested === null && environment !== null
      ? await recordedTests(
          (tests) => withGain(perform, { ...target, environment }, { ...tests, command }),
          { ...setting, ...time, environment, store, signal, say, onProgress },
          (soFar) => storeCertificate(folder, certificateOf(soFar)),
        )
      : noTests(untested ?? '', obstacle);
  const { directory } = folder;
  const leftMs = timeLimitMs - nowMs();
  const system = options.explain === false ? undefined : target.tested;
  const failures = failuresIn(tested.trials);
  const scene = await convictingScene(failures, { system, store, directory, leftMs, signal, say });
  const rules = await failedRules(failures, { candidate, reduced: scene, say });
  const ofRuns = await testedIdentity(identity, target, runDirectories(tested));
  return answerWith(folder, certificateOf(tested, { scene, failedRules: rules, identity: ofRuns }), request);
}

/** Certifications that differ only in their seeds and time limits ask the same question. */
function keyOf(candidate: QuorumSystem, { seed: _seed, timeLimit: _timeLimit, ...options }: CertifyOptions): string {
  return commandOf(JSON.stringify(systemJson(candidate)), options);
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

/** Why the nodes cannot be tested, with the remedy; null: they can. */
function obstacleOf(target: RunTarget, settings: Settings, { requireContestedPick }: CertifyOptions): string | null {
  if (!target.logsVotes && requireContestedPick === true)
    return '--require-contested-pick needs the votes of the nodes, and without them no contested pick can be seen. Add "claims" to the definition';
  return settings.length === 1 ? null : target.whyUnchangeable(settings);
}

/** Why no nodes run; null: they do. `whyNoSteps`: why they cannot make the change. */
function whyUntested(change: Change | null, obstacle: string | null, whyNoSteps: string | null): string | null {
  if (change === null) return 'only safe quorums are tested';
  if (changeObjection(change)?.verdict === 'invalid') {
    if (!needsItsSteps(change) || change.method === 'unknown') return 'the change itself is unsafe';
    if (whyNoSteps !== null) return `the change is safe only in steps, and ${whyNoSteps}`;
  }
  return obstacle === null ? null : 'the nodes of your system cannot be tested with these quorums';
}

function noTests(reason: string, obstacle: string | null): Tested {
  const why = obstacle && `the quorums are safe, but they were not tested on the nodes of your system: ${obstacle}`;
  const wanted = [
    ...lacking('your nodes', why),
    limit('faults, load, the latency of writes and the change itself', 'no nodes ran'),
  ];
  const nothing = { trials: [], controls: [], paths: [] };
  return { ...nothing, proofs: { wanted, shown: [] }, nodes: `No tests ran: ${reason}.` };
}

function notSpecified({ latency, zones }: CertifyOptions, isTodayAssumed: boolean): readonly WantedProof[] {
  return [
    ...(isTodayAssumed ? [limit('your current quorums', 'majorities were assumed; name others with --today')] : []),
    ...(latency === undefined ? [limit('the delays between your nodes', 'name them with --latency')] : []),
    zones === undefined
      ? limit('nodes that fail together', 'name them with --zones')
      : limit('the loss of a whole zone', 'it was only computed'),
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
