import { writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { durationMs, oneOf, shellQuoted } from '#foundation';
import { environmentNames } from '#harness/plan';
import { newDirectory, writeJson } from '#harness/run';
import { defaultEnvironment, environmentNamed, timeStamp } from '#harness/runner';
import { examineRounds, type QuorumSystem, systemText } from '#quorums';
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
import { optionsOfSystem } from '../../load-system.ts';
import { paxosSimulation } from '../simulated/paxos-simulation.ts';
import { type Answer, answerOf, type Certificate } from './certificate.ts';
import { certificatePage } from './certificate-page.ts';
import { performTests } from './perform-tests.ts';

/** The options of `quorum certify` as the user wrote them. The page repeats them. */
export type CertifyOptions = Readonly<
  Partial<Record<'zones' | 'today' | 'latency' | 'system' | 'environment', string>> & {
    timeLimit: string;
    store: string;
  }
>;

export type CertifyRequest = Readonly<{
  candidate: QuorumSystem;
  /** The candidate as the user named it. */
  file: string;
  circumstances: Circumstances;
  options: CertifyOptions;
  signal: AbortSignal;
  say: (line: string) => void;
}>;

/** `page`: the path of the page for the change request. */
export type Certified = Readonly<{ certificate: Certificate; answer: Answer; page: string }>;

/** Examines a change of the quorums, tests it if the system can be given quorums, and writes a page. @throws UsageError */
export async function certify({
  candidate,
  file,
  circumstances,
  options,
  signal,
  say,
}: CertifyRequest): Promise<Certified> {
  const today = todayOf(candidate, circumstances);
  const takesQuorums = 'quorums' in (await optionsOfSystem(options.system));
  // Finding the default may build an image, which is needed only if nodes run.
  const named = options.environment ?? (takesQuorums ? (await defaultEnvironment()).name : null);
  const environment = named === null ? null : oneOf('--environment', named, environmentNames);
  const timeLimitMs = durationMs('--time-limit', options.timeLimit);
  const store = resolve(options.store);
  const started = new Date();
  const startMs = performance.now();
  const nowMs = (): number => performance.now() - startMs;
  const report = checkReport(candidate, { ...circumstances, today });
  const lost = lostText(report.zones);
  const isSafe = report.safety === 'safe';
  const isTested = isSafe && takesQuorums && environment !== null;
  if (isTested && lost !== null) say(`DO NOT: ${lost}. The tests run anyway; Ctrl-C writes the page immediately.`);
  const tests = isTested
    ? await performTests({
        candidate,
        today,
        environment: await environmentNamed(environment, [], paxosSimulation),
        delays: circumstances.delays,
        store,
        startedAt: timeStamp(started),
        timeLimitMs,
        nowMs,
        signal,
        say,
      })
    : { trials: [], controls: [], measured: [] };
  const certificate: Certificate = {
    version: 1,
    startedAt: started.toISOString(),
    tookMs: Math.round(nowMs()),
    command: commandOf(file, { ...options, ...(environment !== null && { environment }) }),
    candidate: systemText(candidate),
    today: systemText(today),
    safety: report.safety,
    objection: isSafe ? null : objectionIn(report),
    proof: {
      today: requirementLines(today, checkReport(today, circumstances)),
      candidate: requirementLines(candidate, report),
    },
    counterexample: counterexampleIn(report, file),
    comparison: comparison(today, candidate, circumstances),
    zones: report.zones,
    ...tests,
    delaysFrom: options.latency ?? null,
    environment,
    isInterrupted: signal.aborted,
    takesQuorums,
    nodes: takesQuorums
      ? nodesText(isSafe)
      : `No tests ran. The new quorums were not tested on the nodes of ${options.system}.`,
    changeOver: changeOverText(today, candidate),
    notCovered: [
      ...(isTested && tests.measured.length === 0
        ? ['Answer times: there was no time to measure them, or the nodes did not start.']
        : []),
      ...notCovered(options, isTested),
    ],
  };
  const answer = answerOf(certificate, lost);
  const directory = newDirectory(join(store, 'certificates'), timeStamp(started));
  const page = join(directory, 'certificate.html');
  writeFileSync(page, certificatePage(certificate, answer));
  writeJson(join(directory, 'certificate.json'), { ...withEarlierFields(certificate), answer });
  return { certificate: withEarlierFields(certificate), answer, page };
}

/** The answer with its reason and the path of the page, as text. */
export function certifiedText({ certificate, answer, page }: Certified): string {
  const evidence = certificate.counterexample.map((line) => `  ${line}`);
  return [`${answer.words}: ${answer.reason}.`, ...evidence, `Page: ${page}`].join('\n');
}

function objectionIn({ reason, consequence, nearestSafe }: CheckReport): string {
  if (reason !== null) return reason;
  const harm = consequence === 'alarm' ? 'a leader may find two values and stop' : 'two values may be chosen';
  return `the quorums are unsafe: ${harm}; the nearest safe ones are ${nearestSafe.map(({ text }) => text).join(' or ')}`;
}

function counterexampleIn({ witness }: CheckReport, file: string): readonly string[] {
  if (witness === null) return [];
  return [...witnessText(witness), `See it happen: npx ballotproof quorum break ${shellQuoted(file)} --run`];
}

/** Nodes with both settings may lead in any order. */
function changeOverText(today: QuorumSystem, candidate: QuorumSystem): string {
  const orders = [
    [today, candidate],
    [candidate, today],
  ];
  const how = 'The built-in node changes its quorums while it runs ("quorum change").';
  return orders.every((rounds) => examineRounds(rounds).safety === 'safe')
    ? `Old and new quorums always share a node. ${how} In your own system, change them through the log, or while all nodes are stopped.`
    : `Old and new quorums need not share a node. Nodes with old and new quorums must never run at the same time: a rolling change can lose writes. ${how}`;
}

function nodesText(isSafe: boolean): string {
  return isSafe
    ? "The tests used Ballotproof's built-in nodes. They show what the quorums do, not what your implementation does with them."
    : 'No tests ran: only safe quorums are tested.';
}

function notCovered({ latency, zones, today, environment }: CertifyOptions, isTested: boolean): readonly string[] {
  const ofTests = [
    ...(environment === 'sim' ? ['Real nodes: all nodes in the tests were simulated.'] : []),
    latency === undefined
      ? 'The delays between your nodes: specify them with --latency.'
      : 'Faults combined with your network delays: the delays were applied only when measuring answer times.',
    'The load of your clients, and faults that last longer than the tests.',
  ];
  return [
    ...(today === undefined ? ['Your current quorums: majorities were assumed; specify others with --today.'] : []),
    'Your own implementation: give it these quorums and test it with "ballotproof run --system", or check its votes with "ballotproof check --claims".',
    ...(isTested ? ofTests : ['Faults, load and answer times: no nodes ran.']),
    zones === undefined
      ? 'Which nodes may fail together: specify them with --zones.'
      : 'The loss of a whole zone: it was computed, not tested.',
    'The change itself, from the old quorums to the new ones.',
  ];
}

function commandOf(file: string, options: CertifyOptions): string {
  const given = (['zones', 'today', 'latency', 'system', 'environment'] as const).flatMap((name) => {
    const value = options[name];
    return value === undefined ? [] : [`--${name} ${shellQuoted(value)}`];
  });
  return [
    'npx ballotproof quorum certify',
    shellQuoted(file),
    ...given,
    `--time-limit ${shellQuoted(options.timeLimit)}`,
  ].join(' ');
}

/** Adds the name under which earlier releases wrote `takesQuorums`, for programs that read certificates. */
function withEarlierFields(certificate: Certificate): Certificate & Readonly<{ isBuiltIn: boolean }> {
  return { ...certificate, isBuiltIn: certificate.takesQuorums };
}
